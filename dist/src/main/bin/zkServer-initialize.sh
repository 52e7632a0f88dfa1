#!/usr/bin/env bash
# Prepares the directories of a new server, for installations that must not start on an empty directory:
# zkServer-initialize.sh [--configfile=FILE] [--myid=N] [--force]

here=${BASH_SOURCE[0]}
while [ -L "$here" ]; do
  link=$(readlink "$here")
  case $link in
    /*) here=$link ;;
    *) here=$(dirname "$here")/$link ;;
  esac
done
ZOOBINDIR=$(cd -P "$(dirname "$here")" && pwd)
# shellcheck source=zkEnv.sh
. "$ZOOBINDIR/zkEnv.sh"

usage() {
  echo "usage: $0 [--configfile=FILE] [--myid=N] [--force]"
  echo "    --configfile=FILE  the configuration that names the directories (default: $ZOOCFG)"
  echo "    --myid=N           the id of this server, to be written to dataDir/myid"
  echo "    --force            delete existing data"
}

myid=""
force=""
while [ $# -gt 0 ]; do
  case $1 in
    --configfile=*) ZOOCFG=${1#*=} ;;
    --configfile) ZOOCFG=${2:-} && shift ;;
    --myid=*) myid=${1#*=} ;;
    --myid) myid=${2:-} && shift ;;
    --force) force=yes ;;
    # An unset variable in quotes.
    "") ;;
    -h | --help)
      usage
      exit 0
      ;;
    *)
      usage >&2
      exit 1
      ;;
  esac
  shift
done

if [ ! -r "$ZOOCFG" ]; then
  echo "Cannot read the configuration $ZOOCFG." >&2
  exit 1
fi
refuse_utf16 1
data=$(directory_of dataDir)
log=$(directory_of dataLogDir)
log=${log:-$data}
if [ -z "$data" ]; then
  echo "Unable to determine dataDir from $ZOOCFG" >&2
  exit 1
fi

if [ -n "$force" ]; then
  echo "Force enabled, data/txnlog directories will be re-initialized"
else
  for directory in "$data" "$log"; do
    if [ -d "$directory/version-2" ]; then
      echo "ZooKeeper data directory already exists at $directory (or use --force to force re-initialization)"
      exit 1
    fi
  done
fi

# While this file exists, no server starts on what is left.
unfinished=$data/unfinished-initialize
mkdir -p "$data" && touch "$unfinished" || exit 1
rm -rf "$data/myid" "$data/version-2" "$log/version-2" "$data/unfinished-restore"
mkdir -p "$data/version-2" "$log/version-2" || exit 1
# rm also fails for a mount point that it has emptied.
for left in "$data"/version-2/snapshot.* "$log"/version-2/*log.*; do
  if [ -e "$left" ]; then
    echo "Cannot delete $left. Remove the cause, and run this script again with --force." >&2
    exit 1
  fi
done
if [ -n "$myid" ]; then
  echo "Using myid of $myid"
  echo "$myid" >"$data/myid" || exit 1
else
  echo "No myid provided, be sure to specify it in $data/myid if using non-standalone"
fi
# The server looks for the marker in dataLogDir. ZooKeeper's script creates it in dataDir, where other scripts expect it.
touch "$data/initialize" "$log/initialize" && rm "$unfinished"
