# A PostgreSQL of yours, whose tables queries then call crm.SCHEMA.TABLE. docs/using/connections.md has the table
# that the dashboard beside this file reads, and says where the secret is written.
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
  requireTls: false # it is on this machine
