# kubectl apply -k .    see docs/kubernetes.md
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - quorum-secret.yaml
  # Remove this line if your own policies cover the pods: it would open the client port to everybody.
  - network-policy.yaml
  - services.yaml
  - servers.yaml
configMapGenerator:
  - name: quorate
    files:
      - zoo.cfg
    options:
      # Always the same name: servers reload a changed file, so the pods need not be replaced.
      disableNameSuffixHash: true
images:
  # For an image of your own, change newName and newTag.
  - name: quorate
    newName: quorate
    newTag: latest
