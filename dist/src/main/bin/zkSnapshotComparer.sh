#!/usr/bin/env bash
# Shows where two snapshots differ in size: zkSnapshotComparer.sh [--config DIR] -l FILE -r FILE -b BYTES -n ZNODES [-d] [-i]
if [ $# -gt 1 ] && [ "$1" = --config ]; then
  export ZOOCFGDIR=$2
  shift 2
fi
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/quorate" compare --zookeeper-syntax "$@"
