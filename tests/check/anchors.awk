# Prints each link to a section that its Markdown page lacks. Needs all pages as arguments, and LC_ALL=C.

# A heading's anchor, as GitHub makes it.
function anchor(heading) {
  sub(/^#+ /, "", heading)
  gsub(/\]\([^)]*\)/, "", heading)
  gsub(/、|，|：|（|）|？/, "", heading)
  gsub(/-/, " ", heading)
  gsub(/_/, "\t", heading)
  gsub(/[[:punct:]]/, "", heading)
  gsub(/\t/, "_", heading)
  gsub(/ /, "-", heading)
  return tolower(heading)
}

function resolve(page, link) {
  if (link ~ /^#/) return page link
  sub(/[^\/]*$/, "", page)
  while (sub(/^\.\.\//, "", link)) sub(/[^\/]*\/$/, "", page)
  return page link
}

/^#+ / { sections[FILENAME "#" anchor($0)] = 1 }

{
  for (rest = $0; match(rest, /<a id="[^"]*"/); rest = substr(rest, RSTART + RLENGTH))
    sections[FILENAME "#" substr(rest, RSTART + 7, RLENGTH - 8)] = 1
  for (rest = $0; match(rest, /\]\(([^):#]*\.md)?#[^)]*\)/); rest = substr(rest, RSTART + RLENGTH)) {
    link = substr(rest, RSTART + 2, RLENGTH - 3)
    links[FILENAME ":" FNR ": " link] = resolve(FILENAME, link)
  }
}

END { for (place in links) if (!(links[place] in sections)) print place }
