# The dashboard and the reports of SoakWorkload.
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: { name: soak }
spec:
  warehouseRef: { name: local }
  title: Soak test
  namespace: soak
  charts:
    - name: pushed
      title: Table pushed
      type: Bar
      sql: SELECT region, max(batch) AS newest, count(*) AS n, sum(batch)::BIGINT AS total FROM soak.pushed GROUP BY 1 ORDER BY 1
      encoding: { x: region, "y": [total] }
    - name: replicated
      title: Table replicated
      type: Bar
      sql: SELECT region, max(batch) AS newest, count(*) AS n, sum(batch)::BIGINT AS total FROM soak.replicated GROUP BY 1 ORDER BY 1
      encoding: { x: region, "y": [total] }
  layout:
    - { chart: pushed, x: 0, "y": 0, w: 6, h: 12 }
    - { chart: replicated, x: 6, "y": 0, w: 6, h: 12 }
---
apiVersion: weir.dev/v1alpha1
kind: Report
metadata: { name: csv }
spec:
  warehouseRef: { name: local }
  title: Soak test
  schedule: { cron: "0 7 1 1 *" }
  suspend: true
  content: { dashboardRef: { name: soak }, chart: pushed }
  format: Csv
  recipients: [{ mail: { to: [csv@example.com] } }]
---
apiVersion: weir.dev/v1alpha1
kind: Report
metadata: { name: pdf }
spec:
  warehouseRef: { name: local }
  title: Soak test
  schedule: { cron: "0 7 1 1 *" }
  suspend: true
  content: { dashboardRef: { name: soak } }
  format: Pdf
  recipients: [{ mail: { to: [pdf@example.com] } }]
