# kubectl apply -k .    see docs/kubernetes.md
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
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
