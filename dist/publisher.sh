# shellcheck shell=bash
# Who publishes a release, and where. The sources name nobody, so that a fork's release names the fork.
# Sourced by dist/release. CONTRIBUTING.md lists the variables.

# Prints the web address of the repository that builds, if it has one.
repository_of() { # repository_of CHECKOUT
  local remote
  if [ -n "${QUORATE_REPOSITORY:-}" ]; then
    remote=$QUORATE_REPOSITORY
  elif [ -n "${GITHUB_SERVER_URL:-}" ] && [ -n "${GITHUB_REPOSITORY:-}" ]; then
    remote=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
  else
    # Not `git remote get-url`, which would apply this machine's mirrors. A path names no publisher.
    remote=$(git -C "$1" config --get remote.origin.url) || return 0
    if [[ $remote =~ ^ssh://([^/]*@)?([^/:]+)(:[0-9]+)?/(.+)$ ]]; then
      remote=https://${BASH_REMATCH[2]}/${BASH_REMATCH[4]}
    elif [[ $remote =~ ^([^/:]*@)?([^/:]+):([^/].*)$ ]]; then
      remote=https://${BASH_REMATCH[2]}/${BASH_REMATCH[3]}
    fi
    # A host without a dot is an alias of SSH, or is known only in one network.
    [[ $remote =~ ^https://([^/]*@)?[^/@]+[.][^/@]+/[^/]+/. ]] || return 0
  fi
  # A login in the address must not be published.
  [[ ! $remote =~ ^https://[^/]*@(.*)$ ]] || remote=https://${BASH_REMATCH[1]}
  remote=${remote%/}
  echo "${remote%.git}"
}

# find_publisher CHECKOUT: sets `repository`, `owner`, `image` and `maintainer`. What is not known is empty.
# The checks also keep out the characters that mean something to XML, YAML or sed.
find_publisher() {
  local contact='^[^][<>&|\"[:cntrl:]]+ <[A-Za-z0-9._+-]+@[A-Za-z0-9.-]+>$'
  repository=$(repository_of "$1")
  owner=""
  image=${QUORATE_IMAGE:-}
  maintainer=${QUORATE_MAINTAINER:-}
  if [ -n "$repository" ]; then
    [[ $repository =~ ^https://[A-Za-z0-9.:-]+/([A-Za-z0-9._~-]+)(/[A-Za-z0-9._-]+)+$ ]] ||
      die "The repository's address is $repository. Set QUORATE_REPOSITORY to one like https://HOST/OWNER/NAME."
    owner=${BASH_REMATCH[1]}
    # Where the workflow pushes it. Registries take only lower case.
    [[ -n $image || ${repository,,} != https://github.com/* ]] || image=ghcr.io/${owner,,}/quorate
  fi
  [[ -z $image || $image =~ ^([a-z0-9-]+([.][a-z0-9-]+)+(:[0-9]+)?|[a-z0-9-]+:[0-9]+)(/[a-z0-9._-]+)+$ ]] ||
    die "QUORATE_IMAGE is $image. Expected REGISTRY/NAME in lower case and without a tag, such as registry.example.com/quorate."
  [[ -z $maintainer || $maintainer =~ $contact ]] ||
    die "QUORATE_MAINTAINER is $maintainer. Expected a name and an e-mail address, such as: Ada Example <ada@example.com>."
}

# rewrite FILE PATTERN REPLACEMENT: fails if no line matches, so that a renamed key does not go unnoticed.
rewrite() {
  grep -q -- "$2" "$1" || die "$1 has no line like '$2', where the release names its publisher. Adapt dist/publisher.sh."
  sed -i "s|$2|$3|" "$1"
}

# name_publisher SOURCES VERSION: changes a copy of the sources. Maven publishes a pom as it is written, so properties
# would not do.
name_publisher() {
  local chart=$1/dist/packaging/helm/quorate manifests=$1/dist/packaging/kubernetes email=""
  if [ -n "$repository" ]; then
    [ -z "$maintainer" ] || email="\n      <email>$(sed 's/.*<//; s/>$//' <<<"$maintainer")</email>"
    # Without the attributes, each module would append its name to the addresses.
    rewrite "$1/pom.xml" '^<project ' '<project child.project.url.inherit.append.path="false"\n         '
    rewrite "$1/pom.xml" '^  <!-- A release has its url, developers and scm here.*' "  <url>$repository</url>\n\
  <developers>\n\
    <developer>\n\
      <name>$owner</name>$email\n\
      <url>${repository%%/"$owner"/*}/$owner</url>\n\
    </developer>\n\
  </developers>\n\
  <scm child.scm.connection.inherit.append.path=\"false\" child.scm.developerConnection.inherit.append.path=\"false\"\n\
       child.scm.url.inherit.append.path=\"false\">\n\
    <connection>scm:git:$repository.git</connection>\n\
    <developerConnection>scm:git:$repository.git</developerConnection>\n\
    <url>$repository</url>\n\
    <tag>v$2</tag>\n\
  </scm>"
    printf 'home: %s\nsources:\n  - %s\n' "$repository" "$repository" >>"$chart/Chart.yaml"
  fi
  rewrite "$manifests/kustomization.yaml" '^    newTag: latest$' "    newTag: \"$2\""
  rewrite "$manifests/servers.yaml" 'image: "quorate:latest"$' "image: \"${image:-quorate}:$2\""
  [ -n "$image" ] || return 0
  rewrite "$chart/values.yaml" '^  repository: quorate$' "  repository: $image"
  printf 'annotations:\n  publishedImage: %s\n' "$image" >>"$chart/Chart.yaml"
  sed -i "/^images:/,\$s|name: quorate\$|name: $image|" "$manifests/kustomization.yaml"
  rewrite "$manifests/kustomization.yaml" '^    newName: quorate$' "    newName: $image"
}
