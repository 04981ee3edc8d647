# PreviousReleaseE2E replaces the upper-case placeholder.
apiVersion: weir.dev/v1alpha1
kind: Backup
metadata: {name: before}
spec:
  warehouseRef: {name: weir}
  destination: {s3: {endpoint: "S3_URL", bucket: example-backups, secretRef: {name: lake-s3}}}
