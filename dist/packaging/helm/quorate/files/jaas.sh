# shellcheck shell=bash
# Writes the logins to a file in memory.
set -e
(umask 077 && : >"${JAAS_FILE:?}")
quoted() {
  local text=${1//\\/\\\\}
  text=${text//\"/\\\"}
  text=${text//$'\n'/\\n}
  printf '"%s"' "${text//$'\r'/\\r}"
}
# Java expands a dollar sign with a brace in a value, and has no escape for it. Quorate defines this property.
option() {
  local opening="\${" property="\${quorate.dollar}{" text
  text=$(quoted "$2")
  printf '  %s=%s\n' "$(quoted "$1")" "${text//"$opening"/$property}"
}
for section in Server Client QuorumServer QuorumLearner; do
  user=JAAS_${section}_USER password=JAAS_${section}_PASSWORD
  [ -n "${!user}" ] || continue
  # A secret that was made from a file ends with a line break.
  secret=${!password%$'\n'}
  secret=${secret%$'\r'}
  echo "$section { org.apache.zookeeper.server.auth.DigestLoginModule required"
  if [[ $section == *Server ]]; then
    read -ra users <<<"${!user//[,;[:space:]]/ }"
    read -ra passwords <<<"${secret//[,;[:space:]]/ }"
    # The separators belong to the only password.
    if [ ${#users[@]} = 1 ] && [ ${#passwords[@]} -gt 1 ]; then passwords=("$secret"); fi
    if [ ${#users[@]} != ${#passwords[@]} ]; then
      echo "serverUsers is ${!user}, but there are ${#passwords[@]} passwords: give each user one." >&2
      exit 2
    fi
    for i in "${!users[@]}"; do option "user_${users[i]}" "${passwords[i]}"; done
  else
    option username "${!user}"
    option password "$secret"
  fi
  echo ';};'
  unset "$password"
done >"$JAAS_FILE"
