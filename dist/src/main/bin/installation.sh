#!/usr/bin/env bash
# shellcheck disable=SC2034  # the script that sources this uses the variables
#
# What a command takes from the installation in which it runs. Sourced by `quorate`, with QUORATE_HOME set.

has_environment() { [ -r "$1/zookeeper-env.sh" ] || [ -r "$1/java.env" ]; }

# The files are run, and a zoo.cfg may lie in a directory in which others can write.
is_trusted() {
  local file
  for file in "$1/zookeeper-env.sh" "$1/java.env"; do
    [ ! -e "$file" ] || [ -O "$file" ] || [ -n "$(find -L "$file" -prune -user 0 2>/dev/null)" ] || return 1
  done
}

# The heap in these JVM flags, as a value of ZK_SERVER_HEAP. A command never gets less than the default.
heap_in() {
  local flag size=0 share=""
  for flag; do
    if [[ $flag =~ ^(-Xmx|-XX:MaxHeapSize=)([0-9]+)([kKmMgG]?)$ ]]; then
      size=$((10#${BASH_REMATCH[2]}))
      case ${BASH_REMATCH[3]} in
        [gG]) size=$((size << 10)) ;;
        [kK]) size=$((size >> 10)) ;;
        "") size=$((size >> 20)) ;;
      esac
    elif [[ $flag = -XX:MaxRAMPercentage=* ]]; then
      share=${flag#*=}%
    fi
  done
  if [ "$size" -gt 1000 ]; then echo "$size"; else echo "${share:-1000}"; fi
}

# Prints assignments for what the environment files in a directory set. They run in a subshell, since most of their
# settings, such as agents, ports and the pid file, belong to the server alone.
# shellcheck disable=SC2030,SC2086  # flags are separated by blanks
print_environment() (
  ZOOCFGDIR=$1 ZOOBINDIR=$QUORATE_HOME/bin
  set --
  # shellcheck source=/dev/null
  . "$ZOOBINDIR/zkEnv.sh" </dev/null >/dev/null 2>&1
  set +eu
  for_clients="" for_peers=""
  for flag in $CLIENT_JVMFLAGS $JVMFLAGS; do
    case $flag in -Dzookeeper.* | -Djava.security.* | -Djavax.net.ssl.* | -Djute.*) for_clients="$for_clients $flag" ;; esac
  done
  for flag in $SERVER_JVMFLAGS $JVMFLAGS; do
    case $flag in -Dzookeeper.ssl.* | -Djava.security.*) for_peers="$for_peers $flag" ;; esac
  done
  printf '%s=%q\n' INSTALLED_CONFIG "$ZOOCFG" INSTALLED_HEAP "$(heap_in $SERVER_JVMFLAGS $JVMFLAGS)" java_home "$JAVA_HOME" \
    client_flags "$for_clients" peer_flags "$for_peers" client_file "$QUORATE_CLIENT_CONFIGURATION" \
    servers "$QUORATE_SERVER" login "$QUORATE_AUTH"
)

# use_installation COMMAND [ARGUMENT]...: sets INSTALLED_CONFIG and INSTALLED_HEAP. Unless servers are named, which may
# be of another ensemble, the command also gets the installation's TLS settings and logins. The caller's variables win.
# shellcheck disable=SC2031
use_installation() {
  local directory=${ZOOCFGDIR:-$QUORATE_HOME/conf} config="" has_option="" previous="" word link
  local java_home="" client_flags="" peer_flags="" client_file="" servers="" login=""
  [ -n "${ZOOCFGDIR:-}" ] || [ -d "$directory" ] || directory=$QUORATE_HOME/etc/zookeeper
  # The Debian package links zoo.cfg to /etc/quorate.
  if [ -L "$directory/zoo.cfg" ] && ! has_environment "$directory"; then
    link=$(readlink "$directory/zoo.cfg")
    [[ $link != /*/zoo.cfg ]] || directory=${link%/*}
  fi
  INSTALLED_CONFIG=$directory/${ZOOCFG:-zoo.cfg} INSTALLED_HEAP=1000
  for word; do
    # Commands of the shell and of lock have options with these names, too.
    case $previous in
      -c | --config) [ ! -f "$word" ] || config=$word ;;
      -s) [[ $word = [/-]* ]] || has_option=yes ;;
    esac
    # These two also take the file without an option.
    [[ $1 != doctor && $1 != recover || $word != *.cfg || ! -f $word ]] || config=${config:-$word}
    case $word in
      --) break ;;
      --config=*) config=${word#*=} ;;
      --server | --server=* | -server | -s?*:*) has_option=yes ;;
      # The other commands also take -sHOST and -qs HOST.
      -s?* | -[a-z]s*) [ "$1" = shell ] || has_option=yes ;;
    esac
    previous=$word
  done
  if [ -n "$config" ] && ! [ "$config" -ef "$INSTALLED_CONFIG" ]; then
    directory=$(dirname "$config")
    is_trusted "$directory" || return 0
  fi
  has_environment "$directory" || return 0
  eval "$(print_environment "$directory")"
  JAVA_HOME=${JAVA_HOME:-$java_home}
  [ -n "$config" ] || [ -z "$has_option${QUORATE_SERVER:-}" ] || return 0
  # These commands connect as a server does.
  case $1 in backup | restore | recover) client_flags="$client_flags $peer_flags" ;; esac
  CLIENT_JVMFLAGS="$client_flags ${CLIENT_JVMFLAGS:-}"
  [ ! -r "$client_file" ] || export QUORATE_CLIENT_CONFIGURATION=${QUORATE_CLIENT_CONFIGURATION:-$client_file}
  [ -z "$servers" ] || export QUORATE_SERVER=${QUORATE_SERVER:-$servers}
  [ -z "$login" ] || export QUORATE_AUTH=${QUORATE_AUTH:-$login}
}
