# MariaDbAcceptanceE2E replaces the upper-case placeholders.
apiVersion: v1
kind: Service
metadata: {name: mariadb}
spec:
  selector: {app: mariadb}
  ports: [{port: 3306}]
---
apiVersion: v1
kind: Pod
metadata: {name: mariadb, labels: {app: mariadb}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: data, emptyDir: {}}]
  containers:
    - name: mariadb
      image: MARIADB_IMAGE
      command:
        - sh
        - -ec
        - |
          server="mariadbd --no-defaults --datadir=/data --socket=/tmp/socket --skip-name-resolve --host-cache-size=0 --max-allowed-packet=128M"
          { echo "CREATE DATABASE mysql;"; echo "USE mysql;"; cat /usr/share/*/*_system_tables.sql /usr/share/*/*_system_tables_data.sql; } | $server --bootstrap
          printf '%s;\n' "CREATE DATABASE weir" "CREATE USER weir IDENTIFIED BY 'OWNER_PASSWORD'" "GRANT ALL ON weir.* TO weir" >/tmp/init.sql
          exec $server --init-file=/tmp/init.sql
      resources: {requests: {cpu: 10m}}
      volumeMounts: [{name: data, mountPath: /data}]
      readinessProbe: {tcpSocket: {port: 3306}, periodSeconds: 1}
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
