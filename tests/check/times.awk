# Prints what took the time in ./check, from Maven's logs: steps, modules, and the slowest test classes.
/^\[INFO\] Quorate :: .* SUCCESS \[/ {
  time = $0
  sub(/.*\[ */, "", time)
  split(time, part, /[: ]/)
  if (time ~ /min/) modules[$4] += part[1] * 60 + part[2]
  else if (time ~ /h/) modules[$4] += part[1] * 3600 + part[2] * 60
  else modules[$4] += part[1]
}
/Tests run: .* Time elapsed: .* -- in / {
  time = $0
  sub(/.*Time elapsed: /, "", time)
  name = $NF
  sub(/^io\.quorate\./, "", name)
  classes[name] = time + 0
}
/Tests run: [0-9]+, Failures: [0-9]+, Errors: [0-9]+, Skipped: [0-9]+$/ { cases += $4; skipped += $NF }

function table(title, seconds, rows,   name, command) {
  print title
  fflush()
  command = "sort -rn | head -n " rows
  for (name in seconds) if (seconds[name] >= 1) printf "%6d s  %s\n", seconds[name], name | command
  close(command)
}

END {
  count = split(steps, list, " ")
  for (i = 1; i <= count; i++) {
    split(list[i], part, "=")
    durations[part[1]] = part[2]
  }
  table("Steps:", durations, 10)
  table("Modules, which overlap:", modules, 20)
  table("Slowest test classes:", classes, 15)
  print cases + 0 " test cases, " skipped + 0 " skipped"
}
