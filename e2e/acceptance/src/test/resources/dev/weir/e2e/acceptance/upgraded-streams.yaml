# Streams that release 0.2.0 accepts. UpgradeStreams replaces the upper-case placeholders.
apiVersion: weir.dev/v1alpha1
kind: Connection
metadata: {name: bank}
spec:
  warehouseRef: {name: weir}
  type: PostgreSQL
  host: postgres.SOURCE_NAMESPACE.svc
  database: bank
  secretRef: {name: bank}
  requireTls: false
---
apiVersion: weir.dev/v1alpha1
kind: Stream
metadata: {name: bank}
spec:
  warehouseRef: {name: weir}
  postgres: {connection: bank, namespace: copy, tables: [accounts]}
---
apiVersion: weir.dev/v1alpha1
kind: Stream
metadata: {name: topic}
spec:
  warehouseRef: {name: weir}
  kafka:
    bootstrapServers: ["kafka.SOURCE_NAMESPACE.svc:9092"]
    topic: changes
    table: default.from_kafka
    requireTls: false
---
apiVersion: weir.dev/v1alpha1
kind: Table
metadata: {name: totals}
spec:
  warehouseRef: {name: weir}
  dynamic: {targetLag: 30s, query: SELECT count(*) AS n FROM from_api}
