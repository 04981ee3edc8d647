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
  - "create"
  - "update"
  - "patch"
  - "delete"
  - "deletecollection"
- apiGroups:
  - "weir.dev"
  resources:
  - "computeclusters/scale"
  verbs:
  - "get"
  - "update"
  - "patch"
