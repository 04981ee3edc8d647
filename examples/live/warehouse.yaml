# A development warehouse with one replica of each component and no external services.
# In standalone mode it maps to the server process; in a cluster the operator runs its pods.
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata:
  name: local
  namespace: default
spec:
  profile: Development
  defaultComputeClusterRef:
    name: default
