# shellcheck shell=bash
# Shows the tests that were skipped. Sourced by ./check.

test_reports() { find . -name .git -prune -o -type d -path '*/target/*' -prune -name surefire-reports -print; }

forget_test_reports() { test_reports | tr '\n' '\0' | xargs -0 rm -rf; }

# Prints "CLASS#METHOD: REASON" for each skipped test that skips.txt does not list.
unexpected_skips() {
  test_reports | while IFS= read -r directory; do
    find "$directory" -name 'TEST-*.xml' -exec awk -f tests/check/skips.awk tests/check/skips.txt {} +
  done
}

check_skips() {
  local skips
  skips=$(unexpected_skips)
  [ -n "$skips" ] || return 0
  say "These tests were skipped:"
  say "$skips"
  ! is_ci || die "check: FAILED, as CI=true allows only the skips in tests/check/skips.txt. Provide what these tests need."
}
