# shellcheck shell=bash
# What all scripts know about Java: where one is, and the options it runs with. Sourced, never run by itself; works in
# bash 3.2 (macOS) and later.
#
#   find_java jre|jdk       prints the home of a Java to run with, or of a JDK to build with; fails if there is none
#   explain_java jre|jdk    says in one sentence how to get one
#   heap SIZE               prints the option for a heap of so many MB, or of a share of the memory, such as 60%
#   jvm_options FLAGS...    sets the array JVM_OPTIONS: what every JVM of ours runs with, then the flags
#   add_collector NAME      adds a garbage collector to JVM_OPTIONS unless the flags already chose one
#   class_path LIB          prints the jars in a directory, as a class path
#   add_cache LIB NAME      adds what the JVM has learned of these jars to JVM_OPTIONS, if that was kept; of servers
#                           (quorate) or of the shell (shell)
#   client_options          sets JVM_OPTIONS for short commands, with the flags that people bring for clients
#   can_rehearse            whether this Java can keep what it has learned
#   rehearse LIB            has the JVM learn it
#   use_utf8                has JVMs that are started from here name files in UTF-8

# The oldest Java that runs Quorate, and the one that builds and tests it.
QUORATE_JAVA_RELEASE=21
QUORATE_JDK_RELEASE=25

# The feature release of the Java in a home, read from its `release` file: asking the JVM itself takes 40 times as long.
java_release_of() {
  local version="" line
  if [ -r "$1/release" ]; then
    while [ -z "$version" ] && IFS= read -r line; do
      case $line in
        JAVA_VERSION=*)
          line=${line#*=}
          line=${line#\"}
          version=${line%%[!0-9]*}
          ;;
      esac
    done <"$1/release"
  fi
  if [ -z "$version" ]; then
    version=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\([0-9][0-9]*\).*/\1/p' | head -n 1)
  fi
  echo "${version:-0}"
}

# java_is_usable HOME jre|jdk LEAST_RELEASE
java_is_usable() {
  [ -x "$1/bin/java" ] || return 1
  [ "$2" != jdk ] || [ -x "$1/bin/javac" ] || return 1
  [ "$(java_release_of "$1")" -ge "$3" ]
}

# The home behind `java` on the PATH, through symbolic links and without `readlink -f`, which old macOS lacks.
java_home_on_path() {
  local file target
  file=$(command -v java 2>/dev/null) || return 1
  while [ -L "$file" ]; do
    target=$(readlink "$file")
    case $target in
      /*) file=$target ;;
      *) file=$(dirname "$file")/$target ;;
    esac
  done
  (cd -P "$(dirname "$file")/.." 2>/dev/null && pwd)
}

# Set by the scripts: the distribution's own directory, which may bring a Java.
QUORATE_HOME=${QUORATE_HOME:-}

find_java() {
  local need=$1 least=$QUORATE_JAVA_RELEASE
  [ "$need" = jre ] || least=$QUORATE_JDK_RELEASE
  # What the user chose comes first, even if something newer lies around.
  if [ -n "${JAVA_HOME:-}" ] && java_is_usable "$JAVA_HOME" "$need" "$least"; then
    echo "$JAVA_HOME"
    return 0
  fi
  if [ -n "$QUORATE_HOME" ] && java_is_usable "$QUORATE_HOME/runtime" "$need" "$least"; then
    echo "$QUORATE_HOME/runtime"
    return 0
  fi
  # Servers start faster with the Java that is tested, so an older one is the second choice.
  search_java "$need" "$QUORATE_JDK_RELEASE" || search_java "$need" "$least"
}

search_java() {
  local need=$1 least=$2 home best="" best_release=0 release
  home=$(java_home_on_path) || home=""
  if [ -n "$home" ] && java_is_usable "$home" "$need" "$least"; then
    echo "$home"
    return 0
  fi
  # Otherwise the oldest that is new enough: the nearest to what is tested.
  for home in \
    /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /opt/java/* /opt/jdk* /opt/jvm/* /usr/local/jdk* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home \
    "${HOME:-/nowhere}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    /home/linuxbrew/.linuxbrew/opt/openjdk*/libexec \
    "${SDKMAN_DIR:-${HOME:-/nowhere}/.sdkman}"/candidates/java/* \
    "${HOME:-/nowhere}"/.jdks/* \
    "${HOME:-/nowhere}"/.asdf/installs/java/* \
    "${HOME:-/nowhere}"/.local/share/mise/installs/java/* \
    "${HOME:-/nowhere}"/.gradle/jdks/*; do
    java_is_usable "$home" "$need" "$least" || continue
    release=$(java_release_of "$home")
    if [ -z "$best" ] || [ "$release" -lt "$best_release" ]; then
      best=$home
      best_release=$release
    fi
  done
  [ -n "$best" ] && echo "$best"
}

explain_java() {
  local release=$QUORATE_JAVA_RELEASE what="Java" seen="" get home
  if [ "$1" = jdk ]; then
    release=$QUORATE_JDK_RELEASE
    what="a JDK"
  fi
  if [ -n "${JAVA_HOME:-}" ]; then
    if [ -x "$JAVA_HOME/bin/java" ]; then
      seen=" (JAVA_HOME is Java $(java_release_of "$JAVA_HOME"))"
    else
      seen=" (JAVA_HOME is $JAVA_HOME, where there is no bin/java)"
    fi
  elif home=$(java_home_on_path) && [ -x "$home/bin/java" ]; then
    seen=" (java on the PATH is Java $(java_release_of "$home"))"
  fi
  case $(uname -s) in
    Darwin) get="'brew install openjdk@$release'" ;;
    *)
      if command -v apt-get >/dev/null 2>&1; then
        get="'sudo apt-get install openjdk-$release-$1-headless' where your release has it"
      elif command -v dnf >/dev/null 2>&1; then
        get="'sudo dnf install java-$release-openjdk-$([ "$1" = jdk ] && echo devel || echo headless)' where your release has it"
      else
        get="your package manager"
      fi
      ;;
  esac
  echo "Quorate needs $what $release or newer and found none$seen: get one with $get, or from https://adoptium.net, and set JAVA_HOME if it is in an unusual place."
}

# In a container, the memory is what the container may use.
heap() {
  case $1 in
    *%) echo "-XX:MaxRAMPercentage=${1%\%}" ;;
    *) echo "-Xmx${1}m" ;;
  esac
}

# A JVM writes names of files in the letters of its locale. The plain one ("C", or none at all) has only ASCII: others
# become question marks, or a folder with such a name cannot be opened. Other locales are somebody's choice.
use_utf8() {
  local letter=$'\303\244' before=${LC_ALL:-} name
  # Two characters, unless the locale is of UTF-8.
  [ "${#letter}" != 1 ] || return 0
  case $(locale charmap 2>/dev/null) in
    "" | ANSI_X3.4-1968 | US-ASCII | 646) ;;
    *) return 0 ;;
  esac
  for name in C.UTF-8 C.utf8 en_US.UTF-8 POSIX.UTF-8; do
    { LC_ALL=$name; } 2>/dev/null
    if [ "${#letter}" = 1 ]; then
      export LC_ALL
      return 0
    fi
  done
  if [ -n "$before" ]; then LC_ALL=$before; else unset LC_ALL; fi
}

jvm_options() {
  use_utf8
  JVM_OPTIONS=(
    # Netty uses this and Unsafe; without the permission a JVM prints warnings today and refuses tomorrow.
    --enable-native-access=ALL-UNNAMED
    # Netty would note down where every 128th buffer comes from and goes to, in search of leaks. Tests do that.
    -Dio.netty.leakDetection.level=disabled
    # Few threads, none of which recurses deeply.
    -Xss512k
  )
  # Java 21 and 22 do not ask, and do not know the option.
  [ "$(java_release_of "$JAVA_HOME")" -lt 23 ] || JVM_OPTIONS+=(--sun-misc-unsafe-memory-access=allow)
  JVM_OPTIONS+=("$@")
}

# What the JVM's compiler needed for a moment stays with the C library, some 20 MB in a busy server, unless it is asked
# for it. Java 21 may not know the option.
trim_native() {
  [ "$(java_release_of "$JAVA_HOME")" -lt 22 ] || echo -XX:TrimNativeHeapInterval=10000
}

add_collector() {
  # Two collectors on one command line are an error, and people bring their own flags.
  case " ${JVM_OPTIONS[*]} " in
    *" -XX:+Use"*"GC "*) ;;
    *)
      local tuning=()
      if [ "$1" = G1GC ]; then
        tuning=(
          # All of the heap from the start: what is not used yet takes no memory. A heap that grows does, as G1 puts new
          # objects where it has just grown, and leaves behind where they were before. A server that becomes quiet
          # returns memory by itself, for which it needs collections that stop nobody.
          -XX:InitialRAMPercentage=100
          -XX:MaxHeapFreeRatio=100
          -XX:+ExplicitGCInvokesConcurrent
          # With more, a busy server is as much larger and does no more; with 64, creates cost a tenth more.
          -XX:MaxNewSize=96m
          # With 200, which is usual, it lets so much gather that one in a thousand writes waits twice as long.
          -XX:MaxGCPauseMillis=20
          # Its helper between collections wakes twenty times a second when nothing happens, and brings nothing.
          -XX:G1ConcRefinementThreads=0
        )
        # shellcheck disable=SC2207  # one option or none
        tuning+=($(trim_native))
      fi
      # In front, where what people bring still counts.
      JVM_OPTIONS=("-XX:+Use$1" ${tuning[@]+"${tuning[@]}"} "${JVM_OPTIONS[@]}")
      ;;
  esac
}

# Always in the same order: what the JVM keeps is good for that one only.
class_path() {
  local LC_ALL=C jar path=""
  for jar in "$1"/*.jar; do
    # core-VERSION.jar is a former name of quorate-core-VERSION.jar.
    [ -e "$1/quorate-${jar##*/}" ] || path=$path:$jar
  done
  printf '%s\n' "${path#:}"
}

# Older ones know neither the cache nor its options.
can_rehearse() {
  [ "$(java_release_of "$JAVA_HOME")" -ge 25 ]
}

# A cache of another Java, or for other options, is ignored; nobody needs to hear of it.
add_cache() {
  [ -f "$1/$2.aot" ] || return 0
  can_rehearse || return 0
  JVM_OPTIONS+=("-XX:AOTCache=$1/$2.aot" -Xlog:aot=off -Xlog:cds=off)
  leave_out_code
}

# Java 25 before 25.0.5, and Java 26, run machine code from a cache without asking whether this processor knows its
# instructions (JDK-8388703): on a virtual machine that has moved to an older host, a server would die of it. So none is
# kept, and none is taken from a cache that has some. Later releases ask.
leave_out_code() {
  case $(java_release_of "$JAVA_HOME") in
    25 | 26) JVM_OPTIONS+=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching) ;;
  esac
}

# The shell has a cache of its own: all that a server needs would take longer to link than a short command to run.
client_options() {
  # shellcheck disable=SC2086  # flags are separated by blanks
  jvm_options "$(heap "${ZK_CLIENT_HEAP:-256}")" -XX:TieredStopAtLevel=1 ${CLIENT_JVMFLAGS:-} ${JVMFLAGS:-}
  add_collector SerialGC
}

rehearse() {
  local directory result shell
  directory=$(mktemp -d "${TMPDIR:-/tmp}/quorate-rehearsal.XXXXXX") || return 1
  client_options
  leave_out_code
  shell=("$JAVA_HOME/bin/java" "${JVM_OPTIONS[@]}" "-XX:AOTCacheOutput=$directory/shell.aot" -cp "$(class_path "$1")"
    io.quorate.shell.ShellMain)
  jvm_options -Xmx256m
  add_collector G1GC
  leave_out_code
  "$JAVA_HOME/bin/java" "${JVM_OPTIONS[@]}" "-XX:AOTCacheOutput=$directory/quorate.aot" -cp "$(class_path "$1")" \
    io.quorate.runtime.QuorateMain rehearse "$directory/servers" -- "${shell[@]}" >"$directory/log" 2>&1 &&
    mv "$directory/quorate.aot" "$directory/shell.aot" "$1"
  result=$?
  [ "$result" = 0 ] || tail -n 5 "$directory/log" >&2
  rm -rf "$directory"
  return "$result"
}
