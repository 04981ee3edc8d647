# An external PostgreSQL database, whose tables are queried as crm.SCHEMA.TABLE. docs/using/connections.md shows how to
# create the secret, and the table that dashboard.yaml reads.
apiVersion: weir.dev/v1alpha1
kind: Connection
metadata:
  name: crm
  namespace: default
spec:
  warehouseRef: { name: local }
  type: PostgreSQL
  host: localhost
  database: crm
  secretRef: { name: crm-reader } # keys username and password
  requireTls: false # the database is local
