# Deploys the operator and the resources with Argo CD. Install health.yaml first.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: weir
  namespace: argocd
spec:
  project: default
  destination: { server: https://kubernetes.default.svc, namespace: weir-system }
  source:
    repoURL: https://git.example.com/weir
    targetRevision: main
    path: charts/weir
    helm:
      releaseName: weir
      valuesObject:
        image: { repository: registry.example.com/weir-operator }
        dataPlane: { repository: registry.example.com/weir }
  syncPolicy:
    automated: { prune: true, selfHeal: true }
    # The CRDs are too large for the annotation that client-side apply writes.
    syncOptions: [CreateNamespace=true, ServerSideApply=true]
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: analytics
  namespace: argocd
spec:
  project: default
  destination: { server: https://kubernetes.default.svc, namespace: analytics }
  source:
    repoURL: https://git.example.com/analytics
    targetRevision: main
    # Contains the directories warehouse and dashboards.
    path: .
    directory: { recurse: true }
  syncPolicy:
    automated: { prune: true, selfHeal: true }
    syncOptions: [CreateNamespace=true, ServerSideApply=true]
