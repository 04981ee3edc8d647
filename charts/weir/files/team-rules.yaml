- apiGroups:
  - "weir.dev"
  resources:
  - "tables"
  - "models"
  - "dashboards"
  - "notebooks"
  - "reports"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "update"
  - "patch"
  - "delete"
  - "deletecollection"
