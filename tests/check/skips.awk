# Reads skips.txt and then Surefire's reports, and prints the skipped tests that the list does not have.
function attribute(name) {
  return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
}
NR == FNR { if (!/^#/ && NF > 1) listed[$1]; next }
/^ *<testcase / {
  class = attribute("classname")
  sub(/^io\.quorate\./, "", class)
  method = attribute("name")
  sub(/[[({].*/, "", method)
}
/^ *<skipped[ \/>]/ && !(class in listed || (class "#" method) in listed) {
  reason = attribute("message")
  if (reason == "" && /CDATA/) { reason = $0; sub(/.*CDATA\[([A-Za-z0-9.]*Exception: )?/, "", reason) }
  if (!seen[class, method]++) print "  " class "#" method ": " reason
}
