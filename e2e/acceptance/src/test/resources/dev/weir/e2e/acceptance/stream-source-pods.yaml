# StreamSourceServers replaces the upper-case placeholders.
apiVersion: v1
kind: Pod
metadata: {name: postgres, labels: {app: postgres}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: data, emptyDir: {}}]
  containers:
    - name: postgres
      image: POSTGRES_IMAGE
      args: [-c, wal_level=logical]
      env:
        - {name: POSTGRES_USER, value: bank}
        - {name: POSTGRES_PASSWORD, value: BANK_PASSWORD}
        - {name: PGDATA, value: /data/postgres}
      resources: {requests: {cpu: 100m}}
      volumeMounts: [{name: data, mountPath: /data}]
      readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 1}
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kafka}
data:
  server.properties: |
    node.id=1
    process.roles=broker,controller
    listeners=PODS://:9092,CONTROLLER://127.0.0.1:9093,HOST://:9094,LOCAL://127.0.0.1:9095
    advertised.listeners=PODS://kafka.SOURCE_NAMESPACE.svc:9092,HOST://127.0.0.1:FORWARDED_PORT,LOCAL://127.0.0.1:9095
    listener.security.protocol.map=PODS:PLAINTEXT,CONTROLLER:PLAINTEXT,HOST:PLAINTEXT,LOCAL:PLAINTEXT
    inter.broker.listener.name=LOCAL
    controller.listener.names=CONTROLLER
    controller.quorum.voters=1@127.0.0.1:9093
    log.dirs=/data/log
    log.cleaner.enable=false
    num.partitions=3
    offsets.topic.replication.factor=1
---
apiVersion: v1
kind: Pod
metadata: {name: kafka, labels: {app: kafka}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: data, emptyDir: {}}, {name: config, configMap: {name: kafka}}]
  containers:
    - name: kafka
      image: KAFKA_IMAGE
      command:
        - sh
        - -c
        - >-
          java kafka.tools.StorageTool format --cluster-id 3Db5QLSqSZieL3rJBUUegA --config /config/server.properties &&
          exec java kafka.Kafka /config/server.properties
      env:
        - {name: CLASSPATH, value: /opt/kafka/*}
        - {name: JAVA_TOOL_OPTIONS, value: -Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1}
      resources: {requests: {cpu: 100m}}
      volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /config}]
      readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 1}
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
