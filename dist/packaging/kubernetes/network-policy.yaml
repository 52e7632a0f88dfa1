# Generated from the Helm chart.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: quorate}}
  policyTypes:
    - Ingress
  ingress:
    - from: [podSelector: {matchLabels: {app.kubernetes.io/name: quorate}}]
      ports: [port: 2888, port: 3888]
    # Everybody reaches all other ports. The server's are also named, since some network plugins ignore endPort.
    - ports:
        - port: 2181
        - port: 7000
        - port: 8080
        - {port: 1, endPort: 2887}
        - {port: 2889, endPort: 3887}
        - {port: 3889, endPort: 65535}
        - protocol: UDP
