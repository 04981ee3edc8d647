# Applies the Debezium change events of a topic to a table. See docs/using/streams-kafka.md.
apiVersion: weir.dev/v1alpha1
kind: Table
metadata:
  name: payments
  namespace: default
spec:
  warehouseRef: { name: local }
  columns:
    - { name: id, type: BIGINT, nullable: false }
    - { name: customer, type: VARCHAR }
    - { name: cents, type: BIGINT }
  primaryKey: [id]
---
apiVersion: weir.dev/v1alpha1
kind: Stream
metadata:
  name: payments
  namespace: default
spec:
  warehouseRef: { name: local }
  kafka:
    bootstrapServers: ["kafka.example.com:9093"]
    topic: shop.public.payments
    format: Debezium
    tlsSecretRef: { name: kafka-ca } # key ca.crt
    sasl:
      mechanism: SCRAM-SHA-512
      secretRef: { name: kafka-reader } # keys username and password
    table: default.payments
