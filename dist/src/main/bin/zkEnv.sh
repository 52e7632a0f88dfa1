#!/usr/bin/env bash
# shellcheck disable=SC2034  # the scripts that source this use the variables
#
# The environment of the scripts, with ZooKeeper's variable names (docs/installation.md). Sourced with ZOOBINDIR set,
# also by operators' own scripts.

ZOOBINDIR=${ZOOBINDIR:-$(cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)}
ZOOKEEPER_PREFIX=$(cd -P "$ZOOBINDIR/.." && pwd)

QUORATE_HOME=$ZOOKEEPER_PREFIX
# shellcheck source=java.sh
. "$ZOOBINDIR/java.sh"

if [ $# -gt 1 ] && [ "$1" = --config ]; then
  ZOOCFGDIR=$2
  shift 2
fi

if [ -z "${ZOOCFGDIR:-}" ]; then
  if [ -d "$ZOOKEEPER_PREFIX/conf" ]; then
    ZOOCFGDIR=$ZOOKEEPER_PREFIX/conf
  else
    ZOOCFGDIR=$ZOOKEEPER_PREFIX/etc/zookeeper
  fi
fi

# Windows editors add a byte-order mark and carriage returns, which bash reads as parts of commands. If the file has
# them, this succeeds and sets `clean` to the text without them.
needs_cleaning() {
  local mark=$'\357\273\277' cr=$'\r'
  { clean=$(<"$1"); } 2>/dev/null
  case $clean in
    $'\377\376'* | $'\376\377'*)
      echo "$1 is saved as UTF-16, which bash cannot read: save it as UTF-8." >&2
      exit 1
      ;;
    "$mark"* | *"$cr"*) ;;
    *) return 1 ;;
  esac
  clean=${clean#"$mark"}
  clean=${clean//"$cr"/}
}

if [ -f "$ZOOCFGDIR/zookeeper-env.sh" ]; then
  # shellcheck disable=SC1091
  if needs_cleaning "$ZOOCFGDIR/zookeeper-env.sh"; then . /dev/stdin <<<"$clean"; else . "$ZOOCFGDIR/zookeeper-env.sh"; fi
fi

ZOOCFG=$ZOOCFGDIR/${ZOOCFG:-zoo.cfg}

if [ -f "$ZOOCFGDIR/java.env" ]; then
  # shellcheck disable=SC1091
  if needs_cleaning "$ZOOCFGDIR/java.env"; then . /dev/stdin <<<"$clean"; else . "$ZOOCFGDIR/java.env"; fi
fi

ZOO_LOG_DIR=${ZOO_LOG_DIR:-${DEFAULT_LOG_DIR-$ZOOKEEPER_PREFIX/logs}}

# written KEY [FILE]: the value of a key in Java's properties syntax, in UTF-8; the last one wins.
# setting KEY [FILE]: as the server reads it, without quotes around it or a trailing comment.
written() { value_of "$1" "" "${2:-$ZOOCFG}"; }
setting() { value_of "$1" bare "${2:-$ZOOCFG}"; }

command -v awk >/dev/null || echo "Error: these scripts need awk to read zoo.cfg. Install the package mawk or gawk." >&2

# Without its zero bytes, UTF-16 is readable enough to find and stop a server that was started before the file was saved.
value_of() {
  {
    LC_ALL=C tr -d '\000' <"$3" | LC_ALL=C awk -v key="$1" -v bare="$2" '
      function utf8(code) {
        if (code < 128) return sprintf("%c", code)
        if (code < 2048) return sprintf("%c%c", 192 + int(code / 64), 128 + code % 64)
        return sprintf("%c%c%c", 224 + int(code / 4096), 128 + int(code / 64) % 64, 128 + code % 64)
      }
      # Text that is not valid UTF-8 is read as ISO 8859-1.
      function decoded(text,   rest, code, letter, at, result) {
        rest = text
        gsub(/[\302-\337][\200-\277]|[\340-\357][\200-\277][\200-\277]/, "", rest)
        gsub(/[\360-\364][\200-\277][\200-\277][\200-\277]/, "", rest)
        if (rest !~ /[\200-\377]/) return text
        for (code = 1; code < 256; code++) letter[sprintf("%c", code)] = utf8(code)
        for (at = 1; at <= length(text); at++) result = result letter[substr(text, at, 1)]
        return result
      }
      function unescaped(text,   at, letter, code, digit, result) {
        while ((at = index(text, "\\")) > 0) {
          result = result substr(text, 1, at - 1)
          letter = substr(text, at + 1, 1)
          text = substr(text, at + 2)
          if (letter == "u") {
            code = 0
            for (digit = 1; digit <= 4; digit++) code = code * 16 + index("123456789abcdef", tolower(substr(text, digit, 1)))
            text = substr(text, 5)
            letter = utf8(code)
          } else if (letter ~ /[tnrf]/) letter = substr("\t\n\r\f", index("tnrf", letter), 1)
          result = result letter
        }
        return result text
      }
      NR == 1 { sub(/^(\377\376|\376\377)/, "") }
      { sub(/\r$/, ""); text = text $0 "\n" }
      END {
        text = decoded(text)
        if (bare) {
          # Blanks and invisible characters copied from web pages, and byte-order marks.
          gsub(/\302\240|\342\200[\200-\212\257]|\342\201\237|\343\200\200/, " ", text)
          gsub(/\342\200[\213-\217]|\342\201\240/, "", text)
        }
        gsub(/\357\273\277/, "", text)
        count = split(text, lines, /[\r\n]/)
        for (i = 1; i <= count; i++) {
          line = lines[i]
          sub(/^[ \t\f]+/, "", line)
          if (line ~ /^[#!]/) continue
          while (match(line, /\\+$/) && RLENGTH % 2) {
            more = lines[++i]
            sub(/^[ \t\f]+/, "", more)
            line = substr(line, 1, length(line) - 1) more
          }
          if (substr(line, 1, length(key)) != key) continue
          line = substr(line, length(key) + 1)
          if (line !~ /^([ \t\f=:]|$)/) continue
          sub(/^[ \t\f]*[=:]?/, "", line)
          value = unescaped(line)
          gsub(/^[ \t\f]+|[ \t\f]+$/, "", value)
        }
        quote = substr(value, 1, 1)
        rest = substr(value, 2)
        end = index(rest, quote)
        if (bare && (quote == "\"" || quote == "\047")) {
          if (end && substr(rest, end + 1) ~ /^[ \t]*(#.*)?$/) value = substr(rest, 1, end - 1)
          gsub(/^[ \t]+|[ \t]+$/, "", value)
        } else if (bare) sub(/[ \t]+#.*/, "", value)
        print value
      }'
  } 2>/dev/null
}

# Whether a file starts with the byte-order mark of UTF-16, or has a zero byte in its first character.
is_utf16() {
  local LC_ALL=C start
  { IFS= read -r -d '' -n 2 start <"$1"; } 2>/dev/null || return 1
  case $start in
    "" | ? | $'\377\376' | $'\376\377') return 0 ;;
    *) return 1 ;;
  esac
}

refuse_utf16() { # refuse_utf16 EXIT_CODE
  if is_utf16 "$ZOOCFG"; then
    echo "$ZOOCFG is saved as UTF-16, which the server cannot read: save it as UTF-8." >&2
    exit "$1"
  fi
}

# beside_config NAME: replaces a leading ${configDir} with the directory of the configuration, as the server does.
beside_config() {
  # shellcheck disable=SC2016  # the text is meant literally
  local variable='${configDir}' rest directory=""
  rest=${1#"$variable"}
  if [ "$rest" != "$1" ]; then
    directory=$(CDPATH="" cd -P -- "$(dirname -- "$ZOOCFG")" && pwd)
    while [ "${rest#/../}" != "$rest" ]; do
      directory=${directory%/*} rest=${rest#/..}
    done
  fi
  printf '%s\n' "$directory$rest"
}

# directory_of KEY: the setting of a directory. ZooKeeper reads a trailing comment as part of the name; if the data are
# in a directory of that name, it is used.
directory_of() {
  local meant named
  meant=$(beside_config "$(setting "$1")")
  if [ ! -d "$meant/version-2" ]; then
    named=$(beside_config "$(written "$1")")
    [ ! -d "$named/version-2" ] || meant=$named
  fi
  printf '%s\n' "$meant"
}

if ! { [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; } && ! command -v java >/dev/null 2>&1; then
  # Neither JAVA_HOME nor the PATH has a Java: search the usual directories.
  if ! JAVA_HOME=$(find_java jre); then
    echo "Error: JAVA_HOME is not set and java could not be found in PATH." >&2
    explain_java jre >&2
    exit 1
  fi
elif ! java_home=$(find_java jre); then
  explain_java jre >&2
  exit 1
else
  JAVA_HOME=$java_home
fi
JAVA=$JAVA_HOME/bin/java

# Named explicitly, or Logback warns of a second logback.xml in a jar.
LOGBACK=()
logback=logback${ZOO_LOG_FORMAT:+-$ZOO_LOG_FORMAT}.xml
for directory in "$ZOOCFGDIR" "$ZOOKEEPER_PREFIX/conf"; do
  if [ -f "$directory/$logback" ]; then
    LOGBACK=("-Dlogback.configurationFile=$directory/$logback")
    break
  fi
done
CLASSPATH="$(class_path "$ZOOKEEPER_PREFIX/lib"):$ZOOCFGDIR${CLASSPATH:+:$CLASSPATH}"

SERVER_JVMFLAGS="$(heap "${ZK_SERVER_HEAP:-1000}") ${SERVER_JVMFLAGS:-}"
CLIENT_JVMFLAGS="$(heap "${ZK_CLIENT_HEAP:-256}") ${CLIENT_JVMFLAGS:-}"
