apiVersion: weir.dev/v1alpha1
kind: Backup
metadata: { name: yearly, namespace: default }
spec:
  warehouseRef: { name: shop }
  destination:
    s3: { endpoint: "ENDPOINT", bucket: backups, prefix: shop, secretRef: { name: backup-s3 } }
  schedule: { cron: "DISTANT_CRON" }
  keep: 3
