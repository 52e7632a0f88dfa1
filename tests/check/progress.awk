# Filters the output of a step of ./check down to its progress: the module at work, and its number of tests.
name == "rules" || name == "model" { print; fflush(); next }
/^\[INFO\] Building Quorate ::/ { print "  " $5 " ..." }
/Tests run: [0-9]+, Failures: [0-9]+, Errors: [0-9]+, Skipped: [0-9]+$/ { sub(/^\[[A-Z]+\] */, ""); print "    " $0 }
{ fflush() }
