#!/usr/bin/env bash
# Starts, stops and asks one server: zkServer.sh [--config <conf-dir>] VERB [cfg file]
# Texts, exit codes, files and variables are those that operators of ZooKeeper have scripted around for years.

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

verb=${1:-}

# A bare name lies in the configuration directory; anything with a directory is taken as it is.
if [ -n "${2:-}" ]; then
  case $2 in
    */*) ZOOCFG=$2 ;;
    *) ZOOCFG=$ZOOCFGDIR/$2 ;;
  esac
fi

JMX=()
if [ -z "${JMXDISABLE:-}" ] || [ "$JMXDISABLE" = false ]; then
  echo "ZooKeeper JMX enabled by default" >&2
  # Tools on this machine attach to any JVM. One that has to prepare for more cannot use its cache.
  if [ -n "${JMXPORT:-}" ]; then
    JMX=("-Dcom.sun.management.jmxremote" "-Dcom.sun.management.jmxremote.local.only=${JMXLOCALONLY:-false}"
      "-Dcom.sun.management.jmxremote.port=$JMXPORT"
      "-Dcom.sun.management.jmxremote.authenticate=${JMXAUTH:-false}"
      "-Dcom.sun.management.jmxremote.ssl=${JMXSSL:-false}")
    [ -z "${JMXHOSTNAME:-}" ] || JMX+=("-Djava.rmi.server.hostname=$JMXHOSTNAME")
  fi
fi
echo "Using config: $ZOOCFG" >&2

ZOO_DATADIR=$(directory_of dataDir)
ZOO_DATALOGDIR=$(directory_of dataLogDir)
ZOO_DATALOGDIR=${ZOO_DATALOGDIR:-$ZOO_DATADIR}
ZOOPIDFILE=${ZOOPIDFILE:-$ZOO_DATADIR/zookeeper_server.pid}
host=${HOSTNAME:-$(uname -n)}
user=${USER:-$(id -un)}
ZOO_LOG_FILE=${ZOO_LOG_FILE:-zookeeper-$user-server-$host.log}
_ZOO_DAEMON_OUT=$ZOO_LOG_DIR/zookeeper-$user-server-$host.out

prepare_directories() { # prepare_directories CODE: how it ends if the configuration cannot be used
  local directory other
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
    for directory in "$ZOO_DATADIR/version-2" "$ZOO_DATALOGDIR/version-2"; do
      if [ ! -d "$directory" ]; then
        echo "The data directory $directory does not exist, and ZOO_DATADIR_AUTOCREATE_DISABLE forbids to create it." >&2
        exit 1
      fi
    done
  fi
  [ -z "${ZOO_MY_ID:-}" ] || write_id
}

# The number in a file such as myid; nothing if there is none.
number_in() {
  LC_ALL=C tr -d '\000' <"$1" | LC_ALL=C tr -cs 0-9 '\n' | grep -m 1 .
} 2>/dev/null

# For servers that are all started alike, as in containers, and are told by their surroundings who they are.
write_id() {
  local file=$ZOO_DATADIR/myid known
  known=$(number_in "$file")
  # Not a number, and not to be overwritten either.
  [ -n "$known" ] || known=$({ tr -d ' \t\r\n' <"$file"; } 2>/dev/null)
  if ! is_number "$ZOO_MY_ID"; then
    echo "ZOO_MY_ID is $ZOO_MY_ID: expected the number of this server." >&2
    exit 1
  elif [ -z "$known" ]; then
    mkdir -p "$ZOO_DATADIR" && echo "$ZOO_MY_ID" >"$file" || exit 1
  elif [ "$known" != "$ZOO_MY_ID" ]; then
    echo "ZOO_MY_ID is $ZOO_MY_ID, but $ZOO_DATADIR belongs to server $known: give this server its own directory." >&2
    exit 1
  fi
}

server_command() { # sets COMMAND
  # shellcheck disable=SC2086  # flags are separated by blanks
  jvm_options $SERVER_JVMFLAGS ${JVMFLAGS:-}
  # A heap that holds all znodes wants bounded pauses: a long one looks like a dead server.
  add_collector G1GC
  add_cache "$ZOOKEEPER_PREFIX/lib" quorate
  COMMAND=("$JAVA" "-Dzookeeper.log.dir=$ZOO_LOG_DIR" "-Dzookeeper.log.file=$ZOO_LOG_FILE"
    -XX:+HeapDumpOnOutOfMemoryError "-XX:OnOutOfMemoryError=kill -9 %p"
    # The first process of a container cannot be killed from inside.
    -XX:+ExitOnOutOfMemoryError)
  [ -z "${ZOO_DATADIR_AUTOCREATE_DISABLE:-}" ] || COMMAND+=(-Dzookeeper.datadir.autocreate=false)
  # By ZooKeeper's name, which jps and pgrep -f look for.
  COMMAND+=(${LOGBACK[@]+"${LOGBACK[@]}"} "${JVM_OPTIONS[@]}" -cp "$CLASSPATH" ${JMX[@]+"${JMX[@]}"}
    org.apache.zookeeper.server.quorum.QuorumPeerMain "$ZOOCFG")
}

# Whether a process is the server of a pid file. Pids are used again, in containers after each start.
is_server() {
  local arguments
  kill -0 "$1" 2>/dev/null || return 1
  arguments=$(ps -ww -o args= -p "$1" 2>/dev/null) || return 0
  case $arguments in
    "" | *ServerMain* | *QuorumPeerMain*) return 0 ;;
    *) return 1 ;;
  esac
}

start() {
  local pid
  prepare_directories 1
  printf '%s' "Starting zookeeper ... "
  if [ -f "$ZOOPIDFILE" ] && pid=$(cat "$ZOOPIDFILE") && is_server "$pid"; then
    echo " already running as process $pid."
    exit 1
  fi
  mkdir -p "$ZOO_LOG_DIR" "$(dirname "$ZOOPIDFILE")" 2>/dev/null
  # Each start begins it anew.
  if ! { : >"$_ZOO_DAEMON_OUT"; } 2>/dev/null; then
    echo "Cannot write $_ZOO_DAEMON_OUT, where the log goes: set ZOO_LOG_DIR to a directory that this user can write." >&2
    exit 1
  fi
  server_command
  # Appended to, so that it may be rotated by copying and emptying it. The shell that is left behind must not hold the
  # caller's terminal or pipes.
  nohup "${COMMAND[@]}" >>"$_ZOO_DAEMON_OUT" 2>&1 </dev/null &
  pid=$!
  if [ -z "$pid" ]; then
    echo "SERVER DID NOT START"
    exit 1
  fi
  if ! printf '%s' "$pid" >"$ZOOPIDFILE" 2>/dev/null; then
    echo "FAILED TO WRITE PID"
    exit 1
  fi
  sleep 1
  if kill -0 "$pid" 2>/dev/null; then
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
    # Whoever restarts or moves files next relies on it being gone.
    while kill -0 "$pid" 2>/dev/null && [ "$waited" -lt 30 ]; do
      sleep 1
      waited=$((waited + 1))
    done
  fi
  rm -f "$ZOOPIDFILE"
  if [ "$waited" -ge 30 ]; then
    echo "process $pid has been told to end and still runs after $waited s" >&2
    return 1
  fi
  echo "STOPPED"
}

# The address and port that follow the `;` of this server's line, as HOST PORT; see `client_address`. Those for TLS
# clients follow the second one.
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

is_number() {
  case $1 in
    "" | *[!0-9]*) return 1 ;;
  esac
}

# Finds where clients connect to; sets ADDRESS, PORT and SSL.
client_address() {
  local myid found dynamic rewritten
  ADDRESS=$(setting clientPortAddress)
  ADDRESS=${ADDRESS:-localhost}
  PORT=$(setting clientPort)
  SSL=false
  if ! is_number "$PORT"; then
    PORT=""
    myid=$(number_in "$ZOO_DATADIR/myid")
    # Where reconfigurations go if zoo.cfg cannot be written.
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
  # What a server listens on is not always what one connects to.
  case $ADDRESS in
    0.0.0.0 | :: | '[::]' | 0:0:0:0:0:0:0:0) ADDRESS=localhost ;;
    \[*\]) ADDRESS=${ADDRESS#\[} ADDRESS=${ADDRESS%\]} ;;
  esac
}

# Sends srvr by means of bash alone: nc is missing on many machines.
srvr() {
  local line
  exec 3<>"/dev/tcp/$1/$2" || return 1
  printf srvr >&3
  while IFS= read -r -t 5 line <&3; do
    printf '%s\n' "$line"
  done
  exec 3>&-
}

# The same over TLS, with the keys and the trust that the flags of clients name. Those of the server count as well.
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
    refusal=$(printf '%s\n' "$answer" | sed -n 's/.*RefusedException: //p')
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
    # As the server itself: supervisors need not try again.
    prepare_directories 2
    server_command
    if [ -n "${ZOO_NOEXEC:-}" ]; then
      "${COMMAND[@]}"
    else
      exec "${COMMAND[@]}"
    fi
    ;;
  print-cmd)
    server_command
    # Quoted, so that it can be pasted back.
    printf '%q ' "${COMMAND[@]}"
    printf '>> %q 2>&1 < /dev/null\n' "$_ZOO_DAEMON_OUT"
    ;;
  stop) stop ;;
  version)
    use_utf8
    exec "$JAVA" -XX:TieredStopAtLevel=1 -cp "$CLASSPATH" io.quorate.runtime.QuorateMain version
    ;;
  restart)
    # Before the running server is stopped.
    refuse_utf16 1
    stop || exit 1
    sleep 3
    start
    ;;
  status) status ;;
  *)
    echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd}" >&2
    exit 2
    ;;
esac
