# Deploys Weir's resources from Git. Flux waits until each resource is Ready; it understands Weir's conditions without a
# custom health check. It reverts manual changes and prunes resources that are removed from Git. The namespace analytics must
# exist.
#
# First, the resources that dashboards depend on, which take minutes: Warehouse, ComputeClusters, Connections, Tables.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: warehouse
  namespace: flux-system
spec:
  interval: 10m
  retryInterval: 1m
  timeout: 5m
  sourceRef: { kind: GitRepository, name: analytics }
  path: ./warehouse
  targetNamespace: analytics
  prune: true
  wait: true
---
# Then the resources that are validated against them: Dashboards, Notebooks, WarehouseRoles. One invalid resource keeps this
# Kustomization from becoming ready.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: dashboards
  namespace: flux-system
spec:
  dependsOn:
    - name: warehouse
  interval: 10m
  retryInterval: 1m
  # Flux ignores newer commits while it waits, so this bounds the delay of a commit that fixes a dashboard.
  timeout: 1m
  sourceRef: { kind: GitRepository, name: analytics }
  path: ./dashboards
  targetNamespace: analytics
  prune: true
  wait: true
