apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: { name: sales, namespace: default }
spec:
  warehouseRef: { name: shop }
  title: Quarterly sales
  charts:
    - name: total
      title: Revenue
      type: BigNumber
      sql: SELECT sum(amount) AS revenue FROM orders
      encoding: { value: revenue }
      format: { kind: Number, decimals: 0 }
    - name: by-city
      title: Revenue by city
      type: Bar
      sql: SELECT city, sum(amount) AS revenue FROM orders GROUP BY 1 ORDER BY 1
      encoding: { x: city, "y": [revenue] }
---
apiVersion: weir.dev/v1alpha1
kind: Report
metadata: { name: weekly, namespace: default }
spec:
  warehouseRef: { name: shop }
  title: Weekly sales
  schedule: { cron: "DISTANT_CRON" }
  content: { dashboardRef: { name: sales } }
  format: Pdf
  recipients:
    - bucket: { prefix: reports/weekly }
---
apiVersion: weir.dev/v1alpha1
kind: Notebook
metadata: { name: nightly, namespace: default }
spec:
  warehouseRef: { name: shop }
  title: Nightly totals
  schedule: { cron: "@every 1m" }
  cells:
    - { name: total, type: Query, sql: "SELECT sum(amount) AS revenue FROM orders" }
