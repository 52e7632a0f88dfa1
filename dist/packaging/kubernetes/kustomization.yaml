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
      # Always the same name: servers read a file again that has changed, and need not be replaced for it.
      disableNameSuffixHash: true
images:
  # Where you keep the image that the Dockerfile makes.
  - name: quorate
    newName: quorate
    newTag: latest
