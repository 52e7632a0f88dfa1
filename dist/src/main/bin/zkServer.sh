#!/usr/bin/env bash
# Starts or stops one server, or shows its status: zkServer.sh [--config <conf-dir>] VERB [cfg file]
# Output, exit codes, files and variables are ZooKeeper's: operators' scripts rely on them.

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
# shellcheck source=server.sh
. "$ZOOBINDIR/server.sh"

verb=${1:-}

# A bare file name is looked up in the configuration directory.
if [ -n "${2:-}" ]; then
  case $2 in
    */*) ZOOCFG=$2 ;;
    *) ZOOCFG=$ZOOCFGDIR/$2 ;;
  esac
fi

! jmx_is_enabled || echo "ZooKeeper JMX enabled by default" >&2
echo "Using config: $ZOOCFG" >&2

ZOO_DATADIR=$(directory_of dataDir)
ZOOPIDFILE=${ZOOPIDFILE:-$ZOO_DATADIR/zookeeper_server.pid}
_ZOO_DAEMON_OUT=$ZOO_LOG_DIR/zookeeper-${USER:-$(id -un)}-server-${HOSTNAME:-$(uname -n)}.out

prepare_directories() { # prepare_directories EXIT_CODE_FOR_AN_INVALID_CONFIGURATION
  local directory other logs
  if [ ! -r "$ZOOCFG" ]; then
    echo "There is no configuration $ZOOCFG to read: copy $ZOOKEEPER_PREFIX/conf/zoo_sample.cfg there and adapt it." >&2
    exit "$1"
  fi
  refuse_utf16 "$1"
  if [ -z "$ZOO_DATADIR" ]; then
    other=$(grep -aio '^[[:space:]]*datadir' "$ZOOCFG" | tr -d ' \t' | grep -vx -m 1 dataDir)
    echo "dataDir is not set in $ZOOCFG.${other:+ It has $other, but keys are case-sensitive.}" >&2
    exit "$1"
  fi
  if [ -n "${ZOO_DATADIR_AUTOCREATE_DISABLE:-}" ]; then
    logs=$(directory_of dataLogDir)
    for directory in "$ZOO_DATADIR/version-2" "${logs:-$ZOO_DATADIR}/version-2"; do
      if [ ! -d "$directory" ]; then
        echo "The data directory $directory does not exist, and ZOO_DATADIR_AUTOCREATE_DISABLE forbids to create it." >&2
        exit 1
      fi
    done
  fi
  # The container image names a program here, for starts without its entry point.
  if [ -n "${QUORATE_SERVER_OPTIONS:-}" ]; then
    SERVER_JVMFLAGS=$(export SERVER_JVMFLAGS JVMFLAGS ZOO_MY_ID && "$QUORATE_SERVER_OPTIONS" "$ZOOCFG") || exit "$1"
  elif [ -n "${ZOO_MY_ID:-}" ]; then
    write_id "$ZOO_DATADIR"
  fi
}

# Whether the process of a pid file is a server. Pids are reused, in containers after each start.
is_server() {
  local arguments
  is_alive "$1" || return 1
  arguments=$(ps -ww -o args= -p "$1" 2>/dev/null) || return 0
  case $arguments in
    "" | *ServerMain* | *QuorumPeerMain*) return 0 ;;
    *) return 1 ;;
  esac
}

# In a container without an init, a server that has exited stays a zombie.
is_alive() {
  kill -0 "$1" 2>/dev/null && ! grep -qs '^State:[[:space:]]*Z' "/proc/$1/status"
}

start() {
  local pid marker=$_ZOO_DAEMON_OUT.starting.$$ deadline=$((SECONDS + 30))
  prepare_directories 1
  printf '%s' "Starting zookeeper ... "
  if [ -f "$ZOOPIDFILE" ] && pid=$(cat "$ZOOPIDFILE") && is_server "$pid"; then
    echo " already running as process $pid."
    exit 1
  fi
  mkdir -p "$ZOO_LOG_DIR" "$(dirname "$ZOOPIDFILE")" 2>/dev/null
  # Each start empties the file.
  if ! { : >"$_ZOO_DAEMON_OUT"; } 2>/dev/null; then
    echo "Cannot write $_ZOO_DAEMON_OUT, where the log goes: set ZOO_LOG_DIR to a directory that this user can write." >&2
    exit 1
  fi
  server_command "$ZOOCFG"
  # The server deletes this file when it serves, or has no leader to find.
  : >"$marker"
  # Appending allows rotation with copytruncate. The server must not keep the caller's terminal or pipes open.
  QUORATE_START_MARKER=$marker nohup "${COMMAND[@]}" >>"$_ZOO_DAEMON_OUT" 2>&1 </dev/null &
  pid=$!
  if [ -z "$pid" ]; then
    echo "SERVER DID NOT START"
    exit 1
  fi
  # A backup of dataDir by hard links keeps the old file.
  [ "$ZOOPIDFILE" != "$ZOO_DATADIR/zookeeper_server.pid" ] || rm -f "$ZOOPIDFILE" 2>/dev/null
  if ! printf '%s' "$pid" >"$ZOOPIDFILE" 2>/dev/null; then
    rm -f "$marker"
    echo "FAILED TO WRITE PID"
    exit 1
  fi
  sleep 1
  while [ -e "$marker" ] && is_alive "$pid" && [ "$SECONDS" -lt "$deadline" ]; do
    sleep 0.1
  done
  rm -f "$marker"
  if is_alive "$pid"; then
    echo "STARTED"
  else
    echo "FAILED TO START"
    exit 1
  fi
}

stop() {
  local pid waited=0
  printf '%s' "Stopping zookeeper ... "
  if [ ! -f "$ZOOPIDFILE" ]; then
    echo "no zookeeper to stop (could not find file $ZOOPIDFILE)"
    return 0
  fi
  pid=$(cat "$ZOOPIDFILE")
  if is_server "$pid"; then
    kill "$pid" 2>/dev/null
    # Wait for the exit: the caller may restart the server or move its files next.
    while is_alive "$pid" && [ "$waited" -lt 30 ]; do
      sleep 1
      waited=$((waited + 1))
    done
  fi
  if [ "$waited" -ge 30 ]; then
    echo "process $pid was sent TERM and still runs after $waited s" >&2
    return 1
  fi
  rm -f "$ZOOPIDFILE"
  echo "STOPPED"
}

# Prints HOST PORT of the client address in a server.N line: after the first `;`, or with `secure` after the second.
of_member_line() { # of_member_line ID FILE [secure]
  local value
  value=$(setting "server.$1" "$2")
  case $value in
    *';'*) value=${value#*;} ;;
    *) return 1 ;;
  esac
  if [ "${3:-}" = secure ]; then
    case $value in
      *';'*) value=${value#*;} ;;
      *) return 1 ;;
    esac
  fi
  value=${value%%;*}
  case $value in
    "") return 1 ;;
    \[*\]:*) echo "$(expr "$value" : '\[\(.*\)\]:') ${value##*:}" ;;
    *:*) echo "${value%:*} ${value##*:}" ;;
    *) echo "localhost $value" ;;
  esac
}

# Finds the client address; sets ADDRESS, PORT and SSL.
client_address() {
  local myid found dynamic rewritten
  ADDRESS=$(setting clientPortAddress)
  ADDRESS=${ADDRESS:-localhost}
  PORT=$(setting clientPort)
  SSL=false
  if ! is_number "$PORT"; then
    PORT=""
    myid=$(number_in "$ZOO_DATADIR/myid")
    # Reconfigurations are written there if zoo.cfg is read-only.
    rewritten=$(setting reconfigDirectory)
    rewritten=${rewritten:+$rewritten/$(basename "$ZOOCFG")}
    [ -f "$rewritten" ] || rewritten=$ZOOCFG
    if ! is_number "$myid"; then
      echo "myid could not be determined, will not able to locate clientPort in the server configs."
    elif found=$(of_member_line "$myid" "$rewritten"); then
      ADDRESS=${found% *} PORT=${found##* }
    else
      echo "Client port not found in static config file. Looking in dynamic config file."
      dynamic=$(setting dynamicConfigFile "$rewritten")
      # The list lacks a new server until a reconfig adds it. Its line is in the original zoo.cfg.
      if [ -n "$dynamic" ] && [ -z "$(setting "server.$myid" "$dynamic")" ]; then
        dynamic=$ZOOCFG
        [ "$rewritten" != "$ZOOCFG" ] || dynamic=$ZOOCFG.bak
      fi
      if [ -n "$dynamic" ] && found=$(of_member_line "$myid" "$dynamic"); then
        ADDRESS=${found% *} PORT=${found##* }
      else
        echo "Client port not found in the server configs"
      fi
    fi
  fi
  if [ -z "$PORT" ]; then
    echo "Client port not found. Looking for secureClientPort in the static config."
    PORT=$(setting secureClientPort)
    if is_number "$PORT"; then
      ADDRESS=$(setting secureClientPortAddress)
      ADDRESS=${ADDRESS:-localhost}
    elif is_number "$myid" && { found=$(of_member_line "$myid" "$rewritten" secure) ||
      found=$(of_member_line "$myid" "$dynamic" secure); }; then
      ADDRESS=${found% *} PORT=${found##* }
    else
      echo "Unable to find either secure or unsecure client port in any configs. Terminating."
      exit 1
    fi
    SSL=true
  fi
  # A wildcard address cannot be connected to.
  case $ADDRESS in
    0.0.0.0 | :: | '[::]' | 0:0:0:0:0:0:0:0) ADDRESS=localhost ;;
    \[*\]) ADDRESS=${ADDRESS#\[} ADDRESS=${ADDRESS%\]} ;;
  esac
}

# Sends srvr with bash alone: nc is missing on many machines.
srvr() {
  local line
  exec 3<>"/dev/tcp/$1/$2" || return 1
  printf srvr >&3
  while IFS= read -r -t 5 line <&3; do
    printf '%s\n' "$line"
  done
  exec 3>&-
}

# The same over TLS, with the key store and trust store of CLIENT_JVMFLAGS and SERVER_JVMFLAGS.
secure_srvr() {
  local flag
  client_options
  for flag in $SERVER_JVMFLAGS; do
    case $flag in -Dzookeeper.*) JVM_OPTIONS+=("$flag") ;; esac
  done
  "$JAVA" "${JVM_OPTIONS[@]}" -cp "$CLASSPATH" org.apache.zookeeper.client.FourLetterWordMain "$1" "$2" srvr true
}

status() {
  local answer mode refusal
  client_address
  echo "Client port found: $PORT. Client address: $ADDRESS. Client SSL: $SSL."
  if [ "$SSL" = true ]; then
    answer=$(secure_srvr "$ADDRESS" "$PORT" 2>&1)
  else
    answer=$( (srvr "$ADDRESS" "$PORT") 2>/dev/null)
  fi
  mode=$(printf '%s\n' "$answer" | grep '^Mode: ')
  if [ -n "$mode" ]; then
    echo "$mode"
    return 0
  fi
  if [ "$SSL" = true ]; then
    refusal=$(printf '%s\n' "$answer" | sed -n 's/.*TlsMismatchException: //p')
    if [ -n "$refusal" ]; then
      echo "$refusal"
      echo "The only client port is a TLS port. The client configuration is the file that QUORATE_CLIENT_CONFIGURATION names, or -D options in CLIENT_JVMFLAGS."
      echo "Error contacting service. It is running, but TLS failed."
      return 1
    fi
    printf '%s\n' "$answer" | grep -m 1 Exception >&2
  fi
  echo "Error contacting service. It is probably not running."
  return 1
}

case $verb in
  start) start ;;
  start-foreground)
    # Exit code 2, as the server has for an invalid configuration: supervisors need not restart it.
    prepare_directories 2
    server_command "$ZOOCFG"
    if [ -n "${ZOO_NOEXEC:-}" ]; then
      "${COMMAND[@]}"
    else
      exec "${COMMAND[@]}"
    fi
    ;;
  print-cmd)
    server_command "$ZOOCFG"
    # Quoted, so that it can be pasted back.
    printf '%q ' "${COMMAND[@]}"
    printf '>> %q 2>&1 < /dev/null\n' "$_ZOO_DAEMON_OUT"
    ;;
  stop) stop ;;
  version)
    jvm_options
    exec "$JAVA" "${JVM_OPTIONS[@]}" -XX:TieredStopAtLevel=1 -cp "$CLASSPATH" io.quorate.runtime.QuorateMain version
    ;;
  restart)
    # Checked before the running server is stopped.
    refuse_utf16 1
    stop || exit 1
    sleep 3
    start
    ;;
  status) status ;;
  print-classpath) echo "CLASSPATH=$CLASSPATH" ;;
  reload)
    client_options
    add_cache "$ZOOKEEPER_PREFIX/lib" command
    exec "$JAVA" "${JVM_OPTIONS[@]}" -cp "$CLASSPATH" io.quorate.runtime.QuorateMain reload --config "$ZOOCFG"
    ;;
  *)
    echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd}" >&2
    exit 2
    ;;
esac
