# A user for a program. Its token is in the Secret etl-token, and the role engineers lists it as a member.
apiVersion: weir.dev/v1alpha1
kind: ServiceUser
metadata:
  name: etl
  namespace: default
spec:
  warehouseRef: { name: local }
  rotation: { every: 720h, overlap: 24h }
