# shellcheck shell=bash
# Packs directories. With SOURCE_DATE_EPOCH (seconds since 1970), the result depends only on the names and contents of
# the files, and on which of them are executable. That needs GNU's tar and coreutils.

# normalize DIRECTORY
normalize() {
  chmod -R u+w,go=rX,ug-s "$1"
  [ -z "${SOURCE_DATE_EPOCH:-}" ] || find "$1" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
}

# pack DIRECTORY FILE.tar.gz: the archive has one directory, of the same name.
pack() (
  set -o pipefail
  options=()
  [ -z "${SOURCE_DATE_EPOCH:-}" ] || options=(--format=gnu --sort=name --owner=0 --group=0 --numeric-owner)
  normalize "$1"
  tar ${options[@]+"${options[@]}"} -cf - -C "$(dirname "$1")" "$(basename "$1")" | gzip -n >"$2"
)
