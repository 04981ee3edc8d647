# A weekly report. Requires examples/flights; docs/using/reports.md describes the mail and webhook setup.
apiVersion: weir.dev/v1alpha1
kind: Report
metadata:
  name: on-time-weekly
  namespace: default
spec:
  warehouseRef: { name: local }
  title: On-time performance in Chicago
  schedule:
    cron: "0 7 * * 1"
    timeZone: America/Chicago
  content:
    dashboardRef: { name: on-time }
    filters: { origin: ORD }
  format: Pdf
  recipients:
    - mail: { to: [operations@example.com] }
    - bucket: { prefix: reports/on-time }
---
# An alert, evaluated after each load and sent when the share of late flights exceeds the threshold.
apiVersion: weir.dev/v1alpha1
kind: Report
metadata:
  name: too-many-late
  namespace: default
spec:
  warehouseRef: { name: local }
  title: More than 30 % of the flights are late
  after: [default.flights]
  condition:
    sql: |
      SELECT avg(CASE WHEN delay >= 15 THEN 1.0 ELSE 0.0 END)
      FROM flights
      WHERE date >= (SELECT max(date) FROM flights) - INTERVAL 1 DAY
    operator: Above
    threshold: 0.3
  content:
    sql: SELECT origin, count(*) AS late FROM flights WHERE delay >= 15 GROUP BY 1 ORDER BY 2 DESC
  format: Csv
  recipients:
    - webhook: { type: Slack, urlSecretRef: { name: chat-webhook, key: url } }
