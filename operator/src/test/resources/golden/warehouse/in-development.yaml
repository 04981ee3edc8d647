# The minimal Warehouse.
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata:
  name: local
  namespace: default
  uid: 00000000-0000-0000-0000-000000000001
spec:
  profile: Development
