apiVersion: weir.dev/v1alpha1
kind: Report
metadata: { name: broken, namespace: default }
spec:
  warehouseRef: { name: shop }
  title: Fails when it runs
  schedule: { cron: "DISTANT_CRON" }
  content: { sql: "SELECT CAST(city AS INTEGER) AS number FROM orders" }
  format: Csv
  recipients:
    - bucket: { prefix: reports/broken }
