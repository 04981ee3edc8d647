# Deploys the operator with Flux. First create the sources weir (the chart) and analytics (your resources):
#
#   flux create source git weir --url=https://git.example.com/weir --branch=main
#   flux create source git analytics --url=https://git.example.com/analytics --branch=main
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: weir
  namespace: flux-system
spec:
  interval: 10m
  targetNamespace: weir-system
  releaseName: weir
  install:
    createNamespace: true
  chart:
    spec:
      chart: ./charts/weir
      reconcileStrategy: Revision
      sourceRef: { kind: GitRepository, name: weir }
  values:
    image: { repository: registry.example.com/weir-operator }
    dataPlane: { repository: registry.example.com/weir }
