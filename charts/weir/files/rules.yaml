- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses"
  - "computeclusters"
  - "connections"
  - "tables"
  - "streams"
  - "serviceusers"
  - "warehouseroles"
  - "models"
  - "dashboards"
  - "notebooks"
  - "reports"
  - "backups"
  verbs:
  - "get"
  - "list"
  - "watch"
- apiGroups:
  - "weir.dev"
  resources:
  - "connections"
  - "tables"
  - "streams"
  - "serviceusers"
  - "warehouseroles"
  - "models"
  - "dashboards"
  - "notebooks"
  - "reports"
  verbs:
  - "patch"
- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses/status"
  - "computeclusters/status"
  - "connections/status"
  - "tables/status"
  - "streams/status"
  - "serviceusers/status"
  - "warehouseroles/status"
  - "models/status"
  - "dashboards/status"
  - "notebooks/status"
  - "reports/status"
  - "backups/status"
  verbs:
  - "patch"
- apiGroups:
  - "weir.dev"
  resources:
  - "computeclusters/scale"
  verbs:
  - "update"
- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses/finalizers"
  - "computeclusters/finalizers"
  - "backups/finalizers"
  verbs:
  - "update"
- apiGroups:
  - ""
  resources:
  - "configmaps"
  - "secrets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
- apiGroups:
  - ""
  resources:
  - "pods"
  verbs:
  - "get"
  - "list"
  - "patch"
- apiGroups:
  - ""
  resources:
  - "pods/resize"
  verbs:
  - "patch"
- apiGroups:
  - ""
  resources:
  - "persistentvolumeclaims"
  verbs:
  - "get"
  - "list"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "events"
  verbs:
  - "list"
- apiGroups:
  - "autoscaling"
  resources:
  - "horizontalpodautoscalers"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "services"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "apps"
  resources:
  - "deployments"
  - "statefulsets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "batch"
  resources:
  - "jobs"
  verbs:
  - "list"
  - "create"
  - "delete"
- apiGroups:
  - "networking.k8s.io"
  resources:
  - "ingresses"
  - "networkpolicies"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "policy"
  resources:
  - "poddisruptionbudgets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "cert-manager.io"
  resources:
  - "certificates"
  verbs:
  - "get"
  - "create"
  - "patch"
- apiGroups:
  - "gateway.networking.k8s.io"
  resources:
  - "httproutes"
  verbs:
  - "get"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "events.k8s.io"
  resources:
  - "events"
  verbs:
  - "create"
