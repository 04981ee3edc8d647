# Replicates two PostgreSQL tables into the namespace shop_replica. See docs/using/streams-postgresql.md.
apiVersion: weir.dev/v1alpha1
kind: Connection
metadata:
  name: shop
  namespace: default
spec:
  warehouseRef: { name: local }
  type: PostgreSQL
  host: localhost
  database: shop
  secretRef: { name: shop-replicator } # keys username and password
  requireTls: false # the database is local
---
apiVersion: weir.dev/v1alpha1
kind: Stream
metadata:
  name: shop
  namespace: default
spec:
  warehouseRef: { name: local }
  postgres:
    connection: shop
    tables: [public.customers, public.orders]
    namespace: shop_replica
