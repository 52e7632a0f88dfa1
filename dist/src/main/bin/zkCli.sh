#!/usr/bin/env bash
# ZooKeeper's command-line client: zkCli.sh [-server host:port,...] [command]

here=${BASH_SOURCE[0]}
while [ -L "$here" ]; do
  link=$(readlink "$here")
  case $link in
    /*) here=$link ;;
    *) here=$(dirname "$here")/$link ;;
  esac
done
[[ $here = */* ]] || here=./$here
ZOOBINDIR=$(cd -P "${here%/*}/" && pwd)
# shellcheck source=zkEnv.sh
. "$ZOOBINDIR/zkEnv.sh"

ZOO_LOG_FILE=${ZOO_LOG_FILE:-zookeeper-${USER:-$(id -un)}-cli-${HOSTNAME:-$(uname -n)}.log}
client_options
add_terminal
add_cache "$ZOOKEEPER_PREFIX/lib" shell
exec "$JAVA" "${JVM_OPTIONS[@]}" "-Dzookeeper.log.dir=$ZOO_LOG_DIR" "-Dzookeeper.log.file=$ZOO_LOG_FILE" \
  -cp "$CLASSPATH" io.quorate.shell.ShellMain "$@"
