# The namespaces, and the Kubernetes groups that may deploy to them.
apiVersion: v1
kind: Namespace
metadata: { name: platform }
---
apiVersion: v1
kind: Namespace
metadata: { name: finance }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: weir-team, namespace: finance }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: weir-team }
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: Group, name: finance }
---
apiVersion: v1
kind: Namespace
metadata: { name: marketing }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: weir-team, namespace: marketing }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: weir-team }
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: Group, name: marketing }
