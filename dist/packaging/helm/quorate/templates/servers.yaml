{{- $name := include "quorate.name" . -}}
{{- $secrets := dict "client" .Values.tls.clientSecret "quorum" .Values.tls.quorumSecret -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "quorate.label" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-servers
  replicas: {{ .Values.replicas }}
  # The pod's ordinal is the server id, so it starts at 1.
  ordinals:
    start: 1
  # No server is ready without a quorum, so all start at once. Updates are still rolling.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels:
      {{- include "quorate.label" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "quorate.label" . | nindent 8 }}
      {{- if or .Values.config .Values.podAnnotations }}
      annotations:
        {{- with .Values.config }}
        # Not of the whole zoo.cfg: another number of servers must restart none.
        checksum/config: {{ toJson . | sha256sum | quote }}
        {{- end }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
    spec:
      {{- include "quorate.pod" . | nindent 6 }}
      # A server stops within seconds, unless the quorum needs it: then it serves until the missing one is back.
      terminationGracePeriodSeconds: 86400
      affinity:
        podAntiAffinity:
          {{- if .Values.oneServerPerNode }}
          # Two servers on one machine would fail together.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "quorate.label" . | nindent 18 }}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range $domain := list "topology.kubernetes.io/zone" (.Values.oneServerPerNode | ternary "" "kubernetes.io/hostname") | compact }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ $domain }}
                labelSelector:
                  matchLabels:
                    {{- include "quorate.label" $ | nindent 20 }}
            {{- end }}
      containers:
        - name: server
          {{- include "quorate.container" . | nindent 10 }}
          env:
            - name: ZOO_MY_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            {{- if .Values.tls.clientSecret }}
            # For the tools in the pod.
            - name: QUORATE_SERVER
              value: {{ $name }}-$(ZOO_MY_ID).{{ $name }}-servers:2281
            - name: QUORATE_CLIENT_CONFIGURATION
              value: /conf/client.properties
            {{- end }}
            {{- with include "quorate.env" . | trim }}
            {{- . | nindent 12 }}
            {{- end }}
          ports:
            - name: client
              containerPort: {{ include "quorate.clientPort" . }}
            - name: quorum
              containerPort: 2888
            - name: election
              containerPort: 3888
            - name: admin
              containerPort: 8080
            - name: metrics
              containerPort: 7000
          # The admin server starts after the data are loaded, which may take minutes.
          startupProbe:
            httpGet:
              path: /live
              port: admin
            periodSeconds: 2
            failureThreshold: 300
            terminationGracePeriodSeconds: 30
          livenessProbe:
            httpGet:
              path: /live
              port: admin
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
            terminationGracePeriodSeconds: 30
          readinessProbe:
            httpGet:
              path: /ready
              port: admin
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts:
            - name: data
              mountPath: /data
            # Not an emptyDir, with which `kubectl drain` refuses to evict the pod.
            - name: data
              mountPath: /tmp
              subPath: tmp
            - name: configuration
              mountPath: /conf
              readOnly: true
            {{- range $use, $secret := $secrets }}
            {{- if $secret }}
            - name: {{ $use }}-tls
              mountPath: /tls/{{ $use }}
              readOnly: true
            {{- end }}
            {{- end }}
      volumes:
        - name: configuration
          configMap:
            name: {{ $name }}
        {{- range $use, $secret := $secrets }}
        {{- if $secret }}
        - name: {{ $use }}-tls
          secret:
            secretName: {{ quote $secret }}
        {{- end }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
---
# Only one server may be evicted at a time, so that a quorum remains.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels:
    {{- include "quorate.label" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "quorate.label" . | nindent 6 }}
