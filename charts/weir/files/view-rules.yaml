- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses"
  - "computeclusters"
  - "connections"
  - "tables"
  - "streams"
  - "serviceusers"
  - "models"
  - "dashboards"
  - "notebooks"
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
