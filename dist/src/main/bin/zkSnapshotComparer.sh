#!/usr/bin/env bash
# Shows where two snapshots differ in size: zkSnapshotComparer.sh -l FILE -r FILE -b BYTES -n ZNODES [-d] [-i]
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/quorate" compare "$@"
