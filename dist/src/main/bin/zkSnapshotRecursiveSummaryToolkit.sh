#!/usr/bin/env bash
# Prints the sizes of the subtrees in a snapshot.
if [ $# -gt 1 ] && [ "$1" = --config ]; then
  export ZOOCFGDIR=$2
  shift 2
fi
if [ $# -ne 3 ]; then
  echo "usage: $0 [--config DIR] SNAPSHOT_FILE STARTING_NODE MAX_DEPTH (0 for all levels)" >&2
  exit 2
fi
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/quorate" snapshot --below "$2" --depth "$3" "$1"
