# Where clients connect: to any server that can serve them.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorate.name" . }}
  labels:
    {{- include "quorate.label" . | nindent 4 }}
spec:
  selector:
    {{- include "quorate.label" . | nindent 4 }}
  ports:
    - name: client
      port: {{ include "quorate.clientPort" . }}
      targetPort: client
---
# Gives each server a DNS name before it is ready: the servers need the names to form a quorum.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorate.name" . }}-servers
  labels:
    {{- include "quorate.label" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "quorate.label" . | nindent 4 }}
  ports:
    - name: client
      port: {{ include "quorate.clientPort" . }}
      targetPort: client
    - name: quorum
      port: 2888
      targetPort: quorum
    - name: election
      port: 3888
      targetPort: election
    - name: metrics
      port: 7000
      targetPort: metrics
