# The cache is on a persistent volume.
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata:
  name: default
  namespace: default
  uid: 00000000-0000-0000-0000-00000000000a
spec:
  warehouseRef: { name: local }
  replicas: 1
  cache: { size: 20Gi, storageClassName: fast, strategy: LoadAll }
