{{- $v := include "quorate.values" . | fromJson }}
{{- $policy := $v.networkPolicy }}
{{- $labelled := eq (toString $policy.allowExternal) "false" }}
{{- if and (or $policy.ingressNSMatchLabels $policy.ingressNSPodMatchLabels) (not $labelled) }}
{{- fail "networkPolicy.ingressNSMatchLabels and ingressNSPodMatchLabels need networkPolicy.allowExternal=false." }}
{{- end }}
{{- $enabled := toString $policy.enabled }}
{{- if eq $enabled "true" }}
{{- if $labelled }}
  {{- $from := list (dict "podSelector" (dict "matchLabels" (dict (print $v.name "-client") "true"))) }}
  {{- with $policy.ingressNSMatchLabels }}
    {{- $from = append $from (dict "namespaceSelector" (dict "matchLabels" .) "podSelector" (dict "matchLabels" $policy.ingressNSPodMatchLabels)) }}
  {{- end }}
  {{- $_ := set (set $policy "clients" $from) "metrics" $from }}
{{- end }}
{{- $clientPorts := list }}
{{- range $v.ports }}{{ $clientPorts = append $clientPorts (dict "port" .) }}{{ end }}
# The admin port is in no rule: probes come from the node, and `kubectl port-forward` from inside the pod.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "quorate.metadata" (dict "v" $v) }}
spec:
  podSelector: {{ include "quorate.members" $v }}
  policyTypes:
    - Ingress
  ingress:
    # The console and the tools ask the other servers at their client ports.
    - from: [podSelector: {{ include "quorate.members" $v }}]
      ports: {{ concat (list (dict "port" $v.containerPorts.follower) (dict "port" $v.containerPorts.election)) $clientPorts | toJson }}
    {{- if $v.backup.claim }}
    - from: [podSelector: {matchLabels: {{ include "quorate.backupLabel" $v }}}]
      ports: [port: {{ $v.containerPorts.follower }}]
    {{- end }}
    {{- range $who, $ports := dict "clients" $clientPorts "metrics" (list (dict "port" $v.containerPorts.metrics)) }}
    {{- /* A rule with an empty `from` admits everybody. */}}
    {{- if $policy.allowExternal }}
    - ports: {{ toJson $ports }}
    {{- else if get $policy $who }}
    - from: {{ get $policy $who | toJson }}
      ports: {{ toJson $ports }}
    {{- end }}
    {{- end }}
    {{- with $policy.extraIngress }}{{ toYaml . | nindent 4 }}{{ end }}
{{- else if or $labelled $policy.extraIngress }}
{{- fail "networkPolicy.allowExternal=false and networkPolicy.extraIngress need networkPolicy.enabled=true." }}
{{- else if eq $enabled "auto" }}
{{- /* Policies only add up. This one would open the ports that another one has closed for the servers. */}}
{{- $covered := false }}
{{- range (lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace "").items }}
  {{- $selector := .spec.podSelector | default dict }}
  {{- $labels := merge (dict "app.kubernetes.io/name" $v.name) $v.podLabels $v.commonLabels }}
  {{- $selects := and (ne .metadata.name $v.name) (has "Ingress" .spec.policyTypes) }}
  {{- range $key, $value := $selector.matchLabels }}{{ $selects = and $selects (eq (get $labels $key | toString) $value) }}{{ end }}
  {{- range $selector.matchExpressions }}
    {{- $holds := .values | empty | ternary (hasKey $labels .key) (has (get $labels .key | toString) (.values | default list)) }}
    {{- $selects = and $selects (eq $holds (has .operator (list "In" "Exists"))) }}
  {{- end }}
  {{- $covered = or $covered $selects }}
{{- end }}
{{- if not $covered }}
{{- $low := min $v.containerPorts.follower $v.containerPorts.election }}
{{- $high := max $v.containerPorts.follower $v.containerPorts.election }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "quorate.metadata" (dict "v" $v) }}
spec:
  podSelector: {{ include "quorate.members" $v }}
  policyTypes:
    - Ingress
  ingress:
    - from: [podSelector: {{ include "quorate.members" $v }}]
      ports: [port: {{ $low }}, port: {{ $high }}]
    {{- if $v.backup.claim }}
    - from: [podSelector: {matchLabels: {{ include "quorate.backupLabel" $v }}}]
      ports: [port: {{ $v.containerPorts.follower }}]
    {{- end }}
    # Everybody reaches all other ports. The server's are also named, since some network plugins ignore endPort.
    - ports:
        {{- range concat (values $v.ports) (list $v.containerPorts.adminServer $v.containerPorts.metrics) | sortAlpha }}
        - port: {{ . }}
        {{- end }}
        {{- range list (list 1 (sub $low 1)) (list (add1 $low) (sub $high 1)) (list (add1 $high) 65535) }}
        {{- if le (first . | int) (last . | int) }}
        - {port: {{ first . }}, endPort: {{ last . }}}
        {{- end }}
        {{- end }}
        - protocol: UDP
{{- end }}
{{- end }}
