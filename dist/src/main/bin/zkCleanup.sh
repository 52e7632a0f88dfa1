#!/usr/bin/env bash
# Deletes old snapshots and logs: zkCleanup.sh [--config <conf-dir>] [[DATA_LOG_DIR] DATA_DIR] -n COUNT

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

ZOO_LOG_FILE=${ZOO_LOG_FILE:-zookeeper-${USER:-$(id -un)}-cleanup-${HOSTNAME:-$(uname -n)}.log}
# ZooKeeper's script splits its arguments again, so callers pass "-n 3" as one word, or an empty word.
words=()
for word; do
  case $word in
    "") ;;
    "-n "*) words+=(-n "${word##* }") ;;
    *" -n "*) words+=("${word% -n *}" -n "${word##* }") ;;
    *) words+=("$word") ;;
  esac
done

client_options
exec "$JAVA" "${JVM_OPTIONS[@]}" "${LOGBACK[@]}" "-Dzookeeper.log.dir=$ZOO_LOG_DIR" \
  "-Dzookeeper.log.file=$ZOO_LOG_FILE" -cp "$CLASSPATH" io.quorate.runtime.QuorateMain cleanup --config "$ZOOCFG" \
  ${words[@]+"${words[@]}"}
