#!/usr/bin/env bash
# Prints the txns of a log file, or saves them from a damaged one: zkTxnLogToolkit.sh [--config DIR] [-drvyc] FILE [-z ZXID]
if [ $# -gt 1 ] && [ "$1" = --config ]; then
  export ZOOCFGDIR=$2
  shift 2
fi
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/quorate" log --zookeeper-syntax "$@"
