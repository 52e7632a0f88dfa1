# shellcheck shell=bash
# `./check long`: runs the parts in parts.txt, and remembers those that have passed. Sourced by ./check.
: "${root:?}"

results=target/long

# Prints "NAME SHARD/SHARDS SOURCES PATTERN..." for each part, and for each shard of a part.
parts() {
  awk '/^[a-z]/ { for (i = 1; i <= $2; i++) { line = $0; sub(/^[^ ]+ +[0-9]+/, "", line); print ($2 > 1 ? $1 "-" i : $1), i "/" $2, line } }' \
    tests/check/parts.txt
}

part_names() { parts | cut -d ' ' -f 1; }

# files_in PATHSPEC...: whether committed or not.
files_in() { git -c core.quotePath=false ls-files --cached --others --exclude-standard -- "$@"; }

# pages_of NAME: the documents that the part's tests read, or the helpers in their packages.
pages_of() {
  local tests page named
  tests=$(tests_of "$1")
  [ -n "$tests" ] || return 0
  named=$(files_in '*.java' | awk '
      { package = $0; sub(/[^\/]*$/, "", package) }
      NR == FNR { packages[package]; print; next }
      package in packages && !/Test\.java$/' <(printf '%s\n' "$tests") - |
    tr '\n' '\0' | xargs -0 grep -hs '\.md"' | grep -v writeString | grep -oE '[A-Za-z0-9_.-]+\.md"')
  files_in '*.md' | while IFS= read -r page; do
    [[ $'\n'$named != *$'\n'"${page##*/}"\"* ]] || printf '%s\n' "$page"
  done
}

# fingerprint NAME SOURCES: a hash of the files that can change the part's result.
fingerprint() {
  local paths files
  case $2 in
    models) paths=(tests/model) ;;
    simulation) paths=(pom.xml {core,sasl,server,client}/{pom.xml,src/main} tests/{simulation,oracle}/{pom.xml,src}) ;;
    *) paths=(. ':!docs' ':!.github') ;;
  esac
  files=$({ files_in "${paths[@]}" ':!*.md' && pages_of "$1"; } | sort -u |
    while IFS= read -r file; do [ ! -f "$file" ] || printf '%s\n' "$file"; done)
  { printf '%s\n' "$files" && git hash-object --stdin-paths <<<"$files"; } | git hash-object --stdin
}

# tests_of NAME: the test classes whose first matching line in parts.txt is that of this part.
tests_of() {
  files_in '*/src/test/java/*Test.java' ':!examples' |
    awk -v part="${1%-[0-9]*}" '
      NR == FNR { if (/^[a-z]/) for (i = 4; i <= NF; i++) { name[++n] = $1; pattern[n] = $i }; next }
      { for (i = 1; i <= n; i++) if ($0 ~ pattern[i]) { if (name[i] == part) print; next } }' tests/check/parts.txt -
}

# Javadoc, and Error Prone for the one module that the check does not compile.
run_build() {
  step build maven -T 2 -Papi -Dquick -Dmaven.test.skip=true package
  rm -rf tests/benchmark/loops/target
  step loops maven -Ploops -pl tests/benchmark/loops -am -Dmaven.test.skip=true compile
}

# run_tests NAME SHARD FINGERPRINT
run_tests() {
  local tests modules
  tests=$(tests_of "$1")
  [ -n "$tests" ] || die "The part $1 has no tests: see tests/check/parts.txt."
  modules=$(awk -F /src/ '!seen[$1]++ { print $1 }' <<<"$tests" | paste -sd , -)
  awk -F /src/test/java/ '{ print $2 }' <<<"$tests" >"$logs/tests.txt"
  forget_test_reports
  # Other sources get other seeds, and the same sources the same.
  step tests maven -T 2 --fail-at-end -Plong -Dquick -pl "$modules" -am "-Dsurefire.includesFile=$root/$logs/tests.txt" \
    "-Dtests.part=${1%-[0-9]*}" "-Dtests.shard=$2" "-Dtests.firstSeed=${CHECK_FIRST_SEED:-$((0x${3:0:6} * 100000))}" verify
  grep -a '^Repeated: ' "$logs/tests.log" || true
  check_skips
}

# run_part NAME SHARD SOURCES: leaves the logs and the file `result` in the part's directory.
run_part() {
  local logs=$results/$1 started=$SECONDS result=passed sources
  sources=$(fingerprint "$1" "$3")
  rm -rf "$logs"
  mkdir -p "$logs" || die "Cannot write $logs."
  echo "=== $1"
  (
    case $1 in
      models) step model tests/model/run ;;
      build) run_build ;;
      *) run_tests "$1" "$2" "$sources" ;;
    esac
  ) || result=FAILED
  echo "$result $sources $((SECONDS - started)) $(git describe --always --dirty --exclude '*')" >"$logs/result"
  [ "$result" = passed ]
}

# result_of NAME SOURCES: prints "RESULT SECONDS COMMIT". A result for other sources is "outdated".
result_of() {
  local result sources rest
  if ! read -r result sources rest 2>/dev/null <"$results/$1/result"; then
    echo open
  elif [ "$sources" = "$(fingerprint "$1" "$2")" ]; then
    echo "$result $rest"
  else
    echo "outdated $rest"
  fi
}

# Fails unless all parts have passed.
print_results() {
  local name sources
  parts | while read -r name _ sources _; do
    echo "$name $(result_of "$name" "$sources")"
  done | awk '
    BEGIN { printf "%-15s %-9s %7s  %s\n", "part", "result", "minutes", "commit" }
    { printf "%-15s %-9s %7s  %s\n", $1, $2, (NF > 2 ? sprintf("%.1f", $3 / 60) : ""), $4; passed += $2 == "passed" }
    END { print passed + 0 " of " NR " parts have passed for these sources."; exit passed < NR }'
}

# long [PART]...: runs these parts, or else all that have not passed.
long() {
  local name shard sources failed=""
  case $* in
    --list) part_names && return ;;
    --status) print_results; return ;;
  esac
  for name; do
    part_names | grep -qxF -- "$name" || { say "There is no part '$name'. The parts are: $(part_names | xargs)" && exit 2; }
  done
  need_jdk
  need_tools long
  need_helm
  git rev-parse HEAD >/dev/null || die "The long check builds earlier releases from their commits: run it in a clone."
  while read -r name shard sources _ <&3; do
    if [ $# = 0 ]; then
      [[ $(result_of "$name" "$sources") != passed* ]] || continue
    else
      [[ " $* " = *" $name "* ]] || continue
    fi
    run_part "$name" "$shard" "$sources" 3<&- || failed="$failed $name"
  done 3< <(parts)
  print_results || [ $# != 0 ] || [ -n "$failed" ] || die "check: the sources have changed meanwhile. Run it again."
  [ -z "$failed" ] || die "check: FAILED in$failed. The logs are in $results."
  echo "check: OK, in $((SECONDS / 60)) min $((SECONDS % 60)) s"
}
