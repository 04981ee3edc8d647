# A development warehouse for a cluster. The operator also runs its object store and database,
# whose volumes are retained when this resource is deleted.
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata:
  name: lake
  namespace: default
spec:
  profile: Development
  storage:
    managed: { size: 20Gi }
  web:
    ingress:
      host: weir.example.com
      tlsSecretRef: { name: weir-tls } # of type kubernetes.io/tls; omit it for plain HTTP
  defaultComputeClusterRef: { name: default }
