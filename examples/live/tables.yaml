# Receives the generator's upserts. Of two rows with the same id, the one with the later updated_at wins.
apiVersion: weir.dev/v1alpha1
kind: Table
metadata:
  name: live-orders
  namespace: default
spec:
  warehouseRef: { name: local }
  namespace: live
  tableName: orders
  description: Generated orders. Each is placed, paid and shipped, and some are deleted.
  columns:
    - { name: id, type: BIGINT, nullable: false }
    - { name: placed_at, type: TIMESTAMPTZ }
    - { name: region, type: VARCHAR }
    - { name: status, type: VARCHAR }
    - { name: amount, type: "DECIMAL(8, 2)" }
    - { name: updated_at, type: TIMESTAMPTZ }
  primaryKey: [id]
  streaming:
    versionColumn: updated_at
    commitIntervalSeconds: 1
---
# Weir keeps this table within four seconds of its query.
apiVersion: weir.dev/v1alpha1
kind: Table
metadata:
  name: live-sales
  namespace: default
spec:
  warehouseRef: { name: local }
  namespace: live
  tableName: sales
  description: Orders and revenue per five seconds, region and status.
  dynamic:
    targetLag: 4s
    query: |
      SELECT time_bucket(INTERVAL 5 SECOND, placed_at) AS period, region, status, count(*) AS orders, sum(amount) AS revenue
      FROM live.orders
      GROUP BY ALL
