# TeamAdministration replaces the upper-case placeholders.
apiVersion: v1
kind: Pod
metadata: {name: external-database, labels: {app: external-database}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: data, emptyDir: {}}]
  containers:
    - name: postgres
      image: POSTGRES_IMAGE
      env:
        - {name: POSTGRES_USER, value: READER_NAME}
        - {name: POSTGRES_PASSWORD, value: READER_PASSWORD}
        - {name: PGDATA, value: /data/postgres}
      resources: {requests: {cpu: 10m}}
      volumeMounts: [{name: data, mountPath: /data}]
      readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 1}
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
