# shellcheck shell=bash
# Takes programs from Debian 13, which has a Java 25 for each architecture. It needs no root, and installs nothing.

# unpack_debian DIRECTORY ARCHITECTURE PACKAGE...: with the packages that they depend on. Keeps a finished directory.
unpack_debian() {
  local directory=$1 architecture=$2 apt=$1.apt options file
  shift 2
  [ "$(cat "$directory/packages" 2>/dev/null)" != "$*" ] || return 0
  rm -rf "$directory" "$apt"
  mkdir -p "$directory"/usr/{bin,sbin,lib,lib64} "$apt"/{lists,archives}/partial
  for file in bin sbin lib lib64; do ln -s "usr/$file" "$directory/$file"; done
  : >"$apt/status"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main" >"$apt/sources.list"
  options=(-qq -o "Dir::State=$apt" -o "Dir::State::status=$apt/status" -o "Dir::Cache=$apt"
    -o "Dir::Etc::sourcelist=$apt/sources.list" -o Dir::Etc::sourceparts=- -o "APT::Sandbox::User=$(id -un)"
    -o "APT::Architecture=$architecture" -o "APT::Architectures=$architecture" -o Debug::NoLocking=1)
  # The hooks of this machine would clean its own cache.
  echo '#clear APT::Update::Post-Invoke; #clear APT::Update::Post-Invoke-Success;' >"$apt/apt.conf"
  apt-get -c "$apt/apt.conf" "${options[@]}" update
  apt-get -c "$apt/apt.conf" "${options[@]}" install -y --download-only --no-install-recommends "$@"
  for file in "$apt"/archives/*.deb; do
    dpkg-deb --fsys-tarfile "$file" | tar -x --keep-directory-symlink --no-same-owner -C "$directory"
  done
  rm -rf "$apt"
  echo "$*" >"$directory/packages"
}
