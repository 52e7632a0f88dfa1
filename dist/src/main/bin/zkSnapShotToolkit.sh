#!/usr/bin/env bash
# Prints what is in a snapshot: zkSnapShotToolkit.sh [--config DIR] [-d|-json] FILE
if [ $# -gt 1 ] && [ "$1" = --config ]; then
  export ZOOCFGDIR=$2
  shift 2
fi
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/quorate" snapshot --zookeeper-syntax "$@"
