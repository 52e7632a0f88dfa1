{{- /* Copies the values `given` over the defaults in `into`, and rejects those that would have no effect. */ -}}
{{- define "quorate.merge" -}}
{{- range $key, $value := .given }}
  {{- $path := print $.prefix $key }}
  {{- $default := index $.into $key }}
  {{- $limits := index $.other.limited $path | default (list "See values.yaml and more-values.yaml") }}
  {{- if has $path $.other.own }}
    {{- $_ := set $.into $key $value }}
  {{- else if has (toJson $value) (list "null" "{}" "[]" (ne $path "podAntiAffinityPreset" | ternary `""` "")) }}
  {{- else if or (has $path $.other.ignored) (has (toJson (list $value) | fromJsonArray | first) (initial $limits)) }}
    {{- $_ := set $.ignored $path true }}
  {{- else if and (kindIs "map" $value) (or (not (hasKey $.into $key)) (and (kindIs "map" $default) $default)) }}
    {{- include "quorate.merge" (dict "given" $value "into" ($default | default dict) "prefix" (print $path ".") "other" $.other "ignored" $.ignored "root" $.root) }}
  {{- else if not (hasKey $.into $key) }}
    {{- fail (printf "%s is not supported%s. %s." $path (gt (len $limits) 1 | ternary " with this value" "") (last $limits)) }}
  {{- else }}
    {{- range $kind, $word := dict "map" "a map" "slice" "a list" "bool" "true or false" }}
      {{- if and (kindIs $kind $default) (not (kindIs $kind $value)) }}{{ fail (printf "%s must be %s." $path $word) }}{{ end }}
    {{- end }}
    {{- if and (kindIs "string" $default) (or (kindIs "map" $value) (kindIs "slice" $value)) }}{{ fail (printf "%s must be a string." $path) }}{{ end }}
    {{- if and (contains "{{" (toJson $value)) (not (contains "Password" $key)) }}
      {{- $rendered := tpl (toYaml (dict "value" $value)) $.root | fromYaml }}
      {{- $value = required (printf "The template in %s does not give valid YAML." $path) $rendered.value }}
    {{- end }}
    {{- $_ := set $.into $key $value }}
  {{- end }}
{{- end }}
{{- end -}}

{{- /* A quantity of Kubernetes as a number. */ -}}
{{- define "quorate.amount" -}}
{{- $unit := regexFind "[a-zA-Z]*$" (toString .) }}
{{- mulf (trimSuffix $unit (toString .)) (get (dict "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824) $unit | default 1) }}
{{- end -}}

{{- /* All values as JSON, with what follows from them. The other templates read only this. */ -}}
{{- define "quorate.values" -}}
{{- $v := .Files.Get "more-values.yaml" | fromYaml }}
{{- $ignored := dict }}
{{- include "quorate.merge" (dict "given" (toJson .Values | fromJson) "into" $v "prefix" "" "other" (.Files.Get "files/other-values.yaml" | fromYaml) "ignored" $ignored "root" .) }}
{{- $global := $v.global | default dict }}

{{- $chart := $v.nameOverride | default "quorate" }}
{{- $name := $v.fullnameOverride | default (contains $chart .Release.Name | ternary .Release.Name (print .Release.Name "-" $chart)) }}
{{- /* The name of a CronJob or a StatefulSet has at most 52 characters. */}}
{{- if or (not (regexMatch "^[a-z][-a-z0-9]{0,44}$" $name)) (and $v.observers.replicaCount (gt (len $name) 42)) }}
  {{- fail (printf "The name %s must begin with a letter, and have at most 45 letters, digits and hyphens, or 42 with observers. Set fullnameOverride." $name) }}
{{- end }}
{{- if hasKey (merge dict $v.podLabels $v.commonLabels) "app.kubernetes.io/name" }}
  {{- fail "podLabels and commonLabels cannot have app.kubernetes.io/name, which selects the servers. Remove it." }}
{{- end }}

{{- /* The StatefulSets. */}}
{{- $replicas := $v.replicaCount | default $v.replicas | int }}
{{- if not (has (int $v.replicas) (list 3 $replicas)) }}{{ fail "replicas and replicaCount differ. Set only one." }}{{ end }}
{{- if and $v.unlistedClientPorts (or $v.observers.replicaCount $v.grownFromOne) }}
  {{- fail "With unlistedClientPorts, no server can join the ensemble. Remove observers.replicaCount and grownFromOne." }}
{{- end }}
{{- $sets := list (dict "name" $name "headless" ($v.service.headless.servicenameOverride | default (print $name "-servers")) "first" 1 "count" $replicas "votes" true) }}
{{- with $v.observers.replicaCount }}
  {{- $sets = append $sets (dict "name" (print $name "-observers") "headless" (print $name "-observers-servers") "first" 101 "count" (int .) "votes" false) }}
{{- end }}
{{- range $set := $sets }}
  {{- $_ := set $set "ids" (untilStep $set.first (add $set.first $set.count | int) 1) }}
  {{- range list "resources" "nodeSelector" "tolerations" "affinity" }}
    {{- $_ := set $set . (and (not $set.votes) (get $v.observers .) | default (get $v .) | default dict) }}
  {{- end }}
  {{- /* Kubernetes rejects a request above its limit. The one that is our default yields. */}}
  {{- $requests := $set.resources.requests | default dict }}
  {{- $limits := $set.resources.limits | default dict }}
  {{- range $what, $default := dict "cpu" "500m" "memory" "1Gi" }}
    {{- if and (get $limits $what) (gt (include "quorate.amount" (get $requests $what) | float64) (include "quorate.amount" (get $limits $what) | float64)) }}
      {{- if eq (get $requests $what | toString) $default }}{{ $_ := set $requests $what (get $limits $what) }}
      {{- else if eq (get $limits $what | toString) "1Gi" }}{{ $_ := set $limits $what (get $requests $what) }}{{ end }}
    {{- end }}
  {{- end }}
  {{- if or (not $limits.memory) (le (mulf $v.heapSize 1048576 1.25) (include "quorate.amount" $limits.memory | float64)) }}
    {{- $_ := set $set "heap" $v.heapSize }}
  {{- else if eq (int $v.heapSize) 1024 }}
    {{- /* Bitnami's default, which exceeds its own default limit. */}}
    {{- $_ := set $ignored "heapSize" true }}
  {{- else }}
    {{- fail (printf "heapSize %v exceeds 80 %% of the memory limit %v. Raise resources.limits.memory." $v.heapSize $limits.memory) }}
  {{- end }}
{{- end }}

{{- $image := $v.image.repository }}
{{- if regexMatch "bitnami[a-z]*/zookeeper$" $image }}{{ fail (printf "image.repository is %s. Name Quorate's image." $image) }}{{ end }}
{{- /* A registry in the values replaces the one to which a release was published. */}}
{{- if and (or $global.imageRegistry $v.image.registry) (eq $image (index .Chart.Annotations "publishedImage")) }}{{ $image = "quorate" }}{{ end }}
{{- if not (regexMatch "^([^/]*[.:][^/]*|localhost)/" $image) }}
  {{- $image = list ($global.imageRegistry | default $v.image.registry) $image | compact | join "/" }}
{{- end }}
{{- $_ := set $v.image "name" (print $image (empty $v.image.digest | ternary ":" "@") (coalesce $v.image.digest $v.image.tag .Chart.AppVersion)) }}
{{- $pullSecrets := list }}
{{- range concat (kindIs "slice" $global.imagePullSecrets | ternary $global.imagePullSecrets list) ($v.image.pullSecrets | default list) }}
  {{- $pullSecrets = append $pullSecrets (kindIs "map" . | ternary . (dict "name" .)) }}
{{- end }}

{{- $class := coalesce $v.storage.className $global.storageClass $v.persistence.storageClass $global.defaultStorageClass }}
{{- if $v.storage.className }}
  {{- $class = $v.persistence.storageClass | default $class }}
{{- end }}

{{- $adapt := dig "compatibility" "openshift" "adaptSecurityContext" "" $global | toString }}
{{- if or (eq $adapt "force") (and (eq $adapt "auto") (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
  {{- range list "podSecurityContext" "containerSecurityContext" }}
    {{- $_ := set $v . (omit (get $v . | default dict) "runAsUser" "runAsGroup" "fsGroup") }}
  {{- end }}
{{- end }}

{{- /* The client ports by name. */}}
{{- $ports := pick $v.containerPorts ($v.service.disableBaseClientPort | ternary "" "client") ($v.tls.client.enabled | ternary "tls" "") }}
{{- if $v.tls.clientSecret }}
  {{- $ports = dict "client" 2281 }}
  {{- if eq (int $v.service.ports.client) 2181 }}{{ $_ := set $v.service.ports "client" 2281 }}{{ end }}
{{- else if not $ports }}
  {{- fail "service.disableBaseClientPort needs tls.client.enabled." }}
{{- end }}

{{- /* Keys of zoo.cfg; secrets to mount, by directory; passwords for the chart's own secret; variables for jaas.sh. */}}
{{- $keys := pick $v "tickTime" "initLimit" "syncLimit" "preAllocSize" "snapCount" "maxClientCnxns" "maxSessionTimeout" }}
{{- $_ := set $keys "4lw.commands.whitelist" ($v.fourlwCommandsWhitelist | default "srvr,load,conn,hour") }}
{{- $_ := set $keys "firstElection" "all" }}
{{- range $key, $value := $v.autopurge }}{{ $_ := set $keys (print "autopurge." $key) $value }}{{ end }}
{{- $mounts := dict }}
{{- $passwords := dict }}
{{- $logins := list }}
{{- range $use, $prefix := dict "client" "ssl" "quorum" "ssl.quorum" }}
  {{- $tls := get $v.tls $use }}
  {{- with get $v.tls (print $use "Secret") }}
    {{- if $tls.enabled }}{{ fail (printf "Set either tls.%sSecret or tls.%s.enabled." $use $use) }}{{ end }}
    {{- $_ := mergeOverwrite $tls (dict "enabled" true "existingSecret" .) }}
  {{- end }}
  {{- if $tls.enabled }}
    {{- $_ := set $mounts $use (required (printf "tls.%s.enabled needs tls.%s.existingSecret." $use $use) $tls.existingSecret) }}
    {{- with $tls.auth | default (and (eq $use "client") (not $v.tls.clientSecret) "none") }}{{ $_ := set $keys (print $prefix ".clientAuth") . }}{{ end }}
    {{- $stores := dict }}
    {{- range $store, $pem := dict "key" "" "trust" "/ca.crt" }}
      {{- $key := print $prefix "." $store "Store." }}
      {{- $file := get $tls (print "existingSecret" (title $store) "storeKey") | default (print "zookeeper." $store "store.jks") }}
      {{- $java := or $tls.existingSecretKeystoreKey $tls.existingSecretTruststoreKey $tls.passwordsSecretName $tls.keystorePassword | empty | not }}
      {{- $_ := set $stores (print $key "location") (print "/tls/" $use ($java | ternary (print "/" $file) $pem)) }}
      {{- $_ := set $stores (print $key "type") ($java | ternary "JKS" "PEM") }}
      {{- $password := get $tls (print $store "storePassword") }}
      {{- if or $tls.passwordsSecretName $password }}
        {{- $entry := get $tls (print "passwordsSecret" (title $store) "storeKey") }}
        {{- if not $tls.passwordsSecretName }}{{ $entry = print $use "-" $entry }}{{ $_ := set $passwords $entry $password }}{{ end }}
        {{- $_ := set $mounts (print $use "-passwords") ($tls.passwordsSecretName | default (print $name "-passwords")) }}
        {{- $_ := set $stores (print $key "passwordPath") (print "/tls/" $use "-passwords/" $entry) }}
      {{- end }}
    {{- end }}
    {{- $_ := set $tls "stores" $stores }}
  {{- else if $tls.existingSecret }}
    {{- $_ := set $ignored (printf "tls.%s (not enabled)" $use) true }}
  {{- end }}
{{- end }}
{{- range list "client Server serverUsers serverPasswords server" "client Client clientUser clientPassword client" "quorum QuorumServer serverUsers serverPasswords quorum-server" "quorum QuorumLearner learnerUser learnerPassword quorum-learner" }}
  {{- $row := split " " . }}
  {{- $use := $row._0 }}{{ $section := $row._1 }}{{ $user := $row._2 }}{{ $password := $row._3 }}{{ $entry := print $row._4 "-password" }}
  {{- $auth := get $v.auth $use }}
  {{- if not $auth.enabled }}
    {{- if or $auth.serverUsers $auth.existingSecret }}{{ $_ := set $ignored (printf "auth.%s (not enabled)" $use) true }}{{ end }}
  {{- else if or $auth.clientUser (ne $section "Client") }}
    {{- $needs := printf "auth.%s.enabled needs auth.%s." $use $use }}
    {{- $logins = append $logins (dict "name" (print "JAAS_" $section "_USER") "value" (get $auth $user | required (print $needs $user ".") | include "quorate.text" | replace "$" "$$")) }}
    {{- $logins = append $logins (dict "name" (print "JAAS_" $section "_PASSWORD") "valueFrom" (dict "secretKeyRef" (dict "name" ($auth.existingSecret | default (print $name "-passwords")) "key" $entry))) }}
    {{- if not $auth.existingSecret }}{{ $_ := set $passwords $entry (get $auth $password | required (print $needs $password " or existingSecret.")) }}{{ end }}
  {{- end }}
{{- end }}
{{- /* A mounted secret is never meant for a later restart. */}}
{{- if $v.tls.quorum.enabled }}{{ $_ := set $keys "sslQuorumReloadCertFiles" true }}{{ end }}
{{- if $v.auth.client.enabled }}{{ $_ := set $keys "sessionRequireClientSASLAuth" true }}{{ end }}
{{- if $v.auth.quorum.enabled }}
  {{- range list "enable" "learnerRequire" "serverRequire" }}{{ $_ := set $keys (print "quorum.auth." . "Sasl") true }}{{ end }}
{{- end }}
{{- range $key, $value := $v.config }}
  {{- /* As in the image: a pair of backslashes is one escape, and a single one in a password is a character. */}}
  {{- if and (kindIs "string" $value) (hasSuffix "password" (lower $key)) }}{{ $value = regexReplaceAll `\\\\?` $value `\\` }}
  {{- else if and (kindIs "string" $value) (regexMatch `(^|[^\\])(\\\\)*\\$` $value) }}{{ $value = print $value `\` }}{{ end }}
  {{- $_ := set $keys $key $value }}
{{- end }}

{{- /* The secret of the servers, unless the user has set up SASL or certificates. An empty mode leaves it to each volume. */}}
{{- $certified := and $v.tls.quorum.enabled (eq (get $keys "ssl.quorum.clientAuth" | default "need" | toString | lower) "need") }}
{{- $secret := dict }}
{{- if not (or $certified (hasKey $keys "quorum.auth.enableSasl")) }}
  {{- $former := lookup "v1" "ConfigMap" .Release.Namespace $name }}
  {{- $mode := $v.auth.quorum.secretMode }}
  {{- if $mode }}
  {{- else if and (eq $replicas 1) (not $v.observers.replicaCount) }}{{ $mode = "require" }}
  {{- else if contains "\nquorum.auth.secretPath=" (dig "data" "zoo.cfg" "" $former) }}{{ $mode = dig "data" "secretMode" "" $former }}
  {{- else if $former }}{{ $mode = "accept" }}
  {{- end }}
  {{- $secret = dict "name" ($v.auth.quorum.secretName | default (print $name "-quorum")) "mode" $mode }}
{{- end }}

{{- range $v.extraEnvVars }}
  {{- if and (regexMatch "^(ZOO_|ALLOW_ANONYMOUS_LOGIN)" .name) (not (regexMatch "^ZOO_LOG_(DIR|FILE|FORMAT)$" .name)) }}
    {{- if regexMatch "^(ALLOW_ANONYMOUS_LOGIN=(yes|true)$|ZOO_LOG)" (print .name "=" .value) }}{{ $_ := set $ignored .name true }}
    {{- else }}{{ fail (printf "extraEnvVars has %s, which would have no effect. Use config, auth or tls." .name) }}{{ end }}
  {{- end }}
{{- end }}
{{- range list "startupProbe" "livenessProbe" "readinessProbe" }}
  {{- if hasKey (get $v .) "probeCommandTimeout" }}
    {{- $_ := unset (get $v .) "probeCommandTimeout" }}{{ $_ := set $ignored (print . ".probeCommandTimeout") true }}
  {{- end }}
{{- end }}
{{- $_ := set $v.metrics "open" (or $v.monitoring.podMonitor (ne (toString $v.metrics.enabled) "false")) }}

{{- range $key, $value := dict "name" $name "secret" $secret "listed" (and (or $v.tls.clientSecret $v.service.disableBaseClientPort) (not $v.unlistedClientPorts)) "sets" $sets "single" (eq $replicas 1) "pullSecrets" $pullSecrets "ports" $ports "keys" $keys "mounts" $mounts "passwords" $passwords "logins" $logins "jaas" (.Files.Get "files/jaas.sh") "storageClass" $class "ignored" $ignored "onlyTls" (or $v.tls.clientSecret $v.service.disableBaseClientPort) }}
  {{- $_ := set $v $key $value }}
{{- end }}
{{- toJson $v }}
{{- end -}}
