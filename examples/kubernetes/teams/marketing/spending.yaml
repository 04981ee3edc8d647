# The marketing team's table, dashboard and report. The other team uses the same resource names.
apiVersion: weir.dev/v1alpha1
kind: Table
metadata: { name: spending, namespace: marketing }
spec:
  warehouseRef: { name: lake, namespace: platform }
  namespace: marketing
  columns:
    - { name: campaign, type: VARCHAR, nullable: false }
    - { name: amount, type: "DECIMAL(12,2)", nullable: false }
---
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: { name: spending, namespace: marketing }
spec:
  warehouseRef: { name: lake, namespace: platform }
  computeClusterRef: { name: default } # in the Warehouse's namespace
  title: Spending by campaign
  grants:
    - { role: marketing, privileges: [Select] }
  charts:
    - name: totals
      type: Table
      sql: SELECT campaign, sum(amount) AS amount FROM marketing.spending GROUP BY 1 ORDER BY 2 DESC
---
apiVersion: weir.dev/v1alpha1
kind: Report
metadata: { name: spending, namespace: marketing }
spec:
  warehouseRef: { name: lake, namespace: platform }
  title: Weekly spending by campaign
  schedule: { cron: "0 7 * * 1" }
  content: { dashboardRef: { name: spending }, chart: totals }
  format: Csv
  recipients:
    - bucket: { prefix: reports/marketing/spending }
