# Generated from the Helm chart.
# This account has no rights, and no pod runs as it. It only makes Kubernetes fill the following Secret.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-quorum
  labels:
    app.kubernetes.io/name: quorate
automountServiceAccountToken: false
---
# The token is the secret with which the servers log in to each other. A random value in a template would change each
# time that a tool renders the chart.
apiVersion: v1
kind: Secret
metadata:
  name: quorate-quorum
  annotations:
    kubernetes.io/service-account.name: quorate-quorum
  labels:
    app.kubernetes.io/name: quorate
type: kubernetes.io/service-account-token
