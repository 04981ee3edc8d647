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
  - "computeclusters/scale"
  verbs:
  - "get"
  - "update"
  - "patch"
