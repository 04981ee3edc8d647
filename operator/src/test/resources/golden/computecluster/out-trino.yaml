---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-coordinator"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "ComputeCluster"
    weir.dev/warehouse: "local"
  name: "default-trino"
  namespace: "default"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "ComputeCluster"
    blockOwnerDeletion: true
    controller: true
    name: "default"
    uid: "00000000-0000-0000-0000-00000000000a"
data:
  trino-coordinator.access-control.properties: |
    access-control.name=opa
    opa.policy.batch-column-masking-uri=https://local-gateway.default.svc:7443/trino/v1/column-masks
    opa.policy.row-filters-uri=https://local-gateway.default.svc:7443/trino/v1/row-filters
    opa.policy.uri=https://local-gateway.default.svc:7443/trino/v1/allow
  trino-coordinator.aws.config: |
    [default]
    credential_process = bash /etc/weir/trino/credentials.sh
  trino-coordinator.catalog.weir.properties: |
    connector.name=iceberg
    fs.cache.directories=/var/lib/weir/cache
    fs.cache.enabled=true
    fs.cache.max-sizes=536870912B
    fs.native-s3.enabled=true
    iceberg.catalog.type=rest
    iceberg.rest-catalog.nested-namespace-enabled=true
    iceberg.rest-catalog.oauth2.token=none
    iceberg.rest-catalog.oauth2.token-refresh-enabled=false
    iceberg.rest-catalog.security=OAUTH2
    iceberg.rest-catalog.session=USER
    iceberg.rest-catalog.session-timeout=1m
    iceberg.rest-catalog.uri=https://local-gateway.default.svc:7443/trino/v1/iceberg
    iceberg.rest-catalog.view-endpoints-enabled=false
    iceberg.security=READ_ONLY
    parquet.max-read-block-size=32MB
    s3.endpoint=http://local-storage.default.svc:9000
    s3.path-style-access=true
    s3.region=us-east-1
  trino-coordinator.config.properties: |
    coordinator=true
    discovery.uri=https://localhost:7443
    failure-detector.warmup-interval=0s
    http-server.http.enabled=false
    http-server.https.enabled=true
    http-server.https.keystore.path=/tmp/trino/keystore.pem
    http-server.https.port=7443
    http-server.log.enabled=false
    internal-communication.https.required=true
    internal-communication.shared-secret=${ENV:WEIR_TRINO_SHARED_SECRET}
    join-distribution-type=PARTITIONED
    max-spill-per-node=21474836480B
    node-scheduler.include-coordinator=false
    node-scheduler.max-adjusted-pending-splits-per-task=64
    node-scheduler.max-splits-per-node=16
    node-scheduler.min-pending-splits-per-task=8
    node.id=${ENV:WEIR_POD}
    plugin.dir=/tmp/trino/plugins
    query-max-spill-per-node=21474836480B
    query.max-memory=1PB
    query.max-memory-per-node=60%
    query.min-expire-age=1m
    query.min-schedule-split-batch-size=64
    query.remote-task.max-error-duration=20s
    query.schedule-split-batch-size=64
    spill-enabled=true
    spiller-max-used-space-threshold=0.98
    spiller-spill-path=/var/lib/weir/spill
    web-ui.enabled=false
  trino-coordinator.jvm.config: |
    -Xmx1448m
    -XX:+ExitOnOutOfMemoryError
    -XX:+ExplicitGCInvokesConcurrent
    -XX:-OmitStackTraceInFastThrow
    -XX:ReservedCodeCacheSize=256M
    -XX:PerMethodRecompilationCutoff=10000
    -XX:PerBytecodeRecompilationCutoff=10000
    -XX:+EnableDynamicAgentLoading
    --add-modules=jdk.incubator.vector
    --enable-native-access=ALL-UNNAMED
    --sun-misc-unsafe-memory-access=allow
    -Djdk.attach.allowAttachSelf=true
    -Djol.skipHotspotSAAttach=true
    -Djdk.nio.maxCachedBufferSize=2000000
    -Dsun.net.inetaddr.ttl=2
    -Dsun.net.inetaddr.negative.ttl=1
    -Djavax.net.ssl.trustStore=/tmp/trino/truststore
  trino-coordinator.log.properties: |
    Bootstrap=WARN
    org.apache.iceberg=WARN
  trino-coordinator.node.properties: |
    node.data-dir=/tmp/trino
    node.environment=weir
  trino-worker.access-control.properties: |
    access-control.name=read-only
  trino-worker.aws.config: |
    [default]
    credential_process = bash /etc/weir/trino/credentials.sh
  trino-worker.catalog.weir.properties: |
    connector.name=iceberg
    fs.cache.directories=/var/lib/weir/cache
    fs.cache.enabled=true
    fs.cache.max-sizes=29527900160B
    fs.native-s3.enabled=true
    iceberg.catalog.type=rest
    iceberg.rest-catalog.nested-namespace-enabled=true
    iceberg.rest-catalog.oauth2.token=none
    iceberg.rest-catalog.oauth2.token-refresh-enabled=false
    iceberg.rest-catalog.security=OAUTH2
    iceberg.rest-catalog.session=USER
    iceberg.rest-catalog.session-timeout=1m
    iceberg.rest-catalog.uri=https://local-gateway.default.svc:7443/trino/v1/iceberg
    iceberg.rest-catalog.view-endpoints-enabled=false
    iceberg.security=READ_ONLY
    parquet.max-read-block-size=32MB
    s3.endpoint=http://local-storage.default.svc:9000
    s3.path-style-access=true
    s3.region=us-east-1
  trino-worker.config.properties: |
    coordinator=false
    discovery.uri=https://default-trino-discovery.default.svc:7443
    http-server.http.enabled=false
    http-server.https.enabled=true
    http-server.https.port=7443
    http-server.log.enabled=false
    internal-communication.https.required=true
    internal-communication.shared-secret=${ENV:WEIR_TRINO_SHARED_SECRET}
    join-distribution-type=PARTITIONED
    max-spill-per-node=21474836480B
    node.id=${ENV:WEIR_POD}
    plugin.dir=/tmp/trino/plugins
    query-max-spill-per-node=21474836480B
    query.max-memory=1PB
    query.max-memory-per-node=4294967296B
    query.remote-task.max-error-duration=20s
    shutdown.grace-period=15s
    spill-enabled=true
    spiller-max-used-space-threshold=0.98
    spiller-spill-path=/var/lib/weir/spill
    task.client.timeout=30s
  trino-worker.jvm.config: |
    -Xmx13107m
    -XX:+ExitOnOutOfMemoryError
    -XX:+ExplicitGCInvokesConcurrent
    -XX:-OmitStackTraceInFastThrow
    -XX:ReservedCodeCacheSize=256M
    -XX:PerMethodRecompilationCutoff=10000
    -XX:PerBytecodeRecompilationCutoff=10000
    -XX:+EnableDynamicAgentLoading
    --add-modules=jdk.incubator.vector
    --enable-native-access=ALL-UNNAMED
    --sun-misc-unsafe-memory-access=allow
    -Djdk.attach.allowAttachSelf=true
    -Djol.skipHotspotSAAttach=true
    -Djdk.nio.maxCachedBufferSize=2000000
    -Dsun.net.inetaddr.ttl=2
    -Dsun.net.inetaddr.negative.ttl=1
    -Dsun.net.inetaddr.stale.ttl=86400
  trino-worker.log.properties: |
    Bootstrap=WARN
    org.apache.iceberg=WARN
  trino-worker.node.properties: |
    node.data-dir=/tmp/trino
    node.environment=weir
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-coordinator"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "ComputeCluster"
    weir.dev/warehouse: "local"
  name: "default-trino-coordinator"
  namespace: "default"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "ComputeCluster"
    blockOwnerDeletion: true
    controller: true
    name: "default"
    uid: "00000000-0000-0000-0000-00000000000a"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "local"
          app.kubernetes.io/component: "gateway"
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: "weir"
          app.kubernetes.io/instance: "default"
          app.kubernetes.io/component: "trino-coordinator"
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: "weir"
          app.kubernetes.io/instance: "default"
          app.kubernetes.io/component: "trino-worker"
    ports:
    - port: 7443
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "default"
      app.kubernetes.io/component: "trino-coordinator"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-worker"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "ComputeCluster"
    weir.dev/warehouse: "local"
  name: "default-trino-worker"
  namespace: "default"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "ComputeCluster"
    blockOwnerDeletion: true
    controller: true
    name: "default"
    uid: "00000000-0000-0000-0000-00000000000a"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: "weir"
          app.kubernetes.io/instance: "default"
          app.kubernetes.io/component: "trino-coordinator"
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: "weir"
          app.kubernetes.io/instance: "default"
          app.kubernetes.io/component: "trino-worker"
    ports:
    - port: 7443
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "default"
      app.kubernetes.io/component: "trino-worker"
  policyTypes:
  - "Ingress"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-coordinator"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "ComputeCluster"
    weir.dev/warehouse: "local"
  name: "default-trino"
  namespace: "default"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "ComputeCluster"
    blockOwnerDeletion: true
    controller: true
    name: "default"
    uid: "00000000-0000-0000-0000-00000000000a"
spec:
  ports:
  - name: "https"
    port: 7443
    protocol: "TCP"
    targetPort: "https"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-coordinator"
  type: "ClusterIP"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-coordinator"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "ComputeCluster"
    weir.dev/warehouse: "local"
  name: "default-trino-discovery"
  namespace: "default"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "ComputeCluster"
    blockOwnerDeletion: true
    controller: true
    name: "default"
    uid: "00000000-0000-0000-0000-00000000000a"
spec:
  clusterIP: "None"
  ports:
  - name: "https"
    port: 7443
    protocol: "TCP"
    targetPort: "https"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-coordinator"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-worker"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "ComputeCluster"
    weir.dev/warehouse: "local"
  name: "default-trino-worker"
  namespace: "default"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "ComputeCluster"
    blockOwnerDeletion: true
    controller: true
    name: "default"
    uid: "00000000-0000-0000-0000-00000000000a"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "default"
      app.kubernetes.io/component: "trino-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-coordinator"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "ComputeCluster"
    weir.dev/warehouse: "local"
  name: "default-trino-coordinator"
  namespace: "default"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "ComputeCluster"
    blockOwnerDeletion: true
    controller: true
    name: "default"
    uid: "00000000-0000-0000-0000-00000000000a"
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "default"
      app.kubernetes.io/component: "trino-coordinator"
  strategy:
    type: "Recreate"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
        weir.dev/trino-revision: "3aa7a1b9b82bc850"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "default"
        app.kubernetes.io/component: "trino-coordinator"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "ComputeCluster"
        weir.dev/warehouse: "local"
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - "bash"
        - "/etc/weir/trino/start.sh"
        - "trino-coordinator"
        env:
        - name: "WEIR_POD"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "WEIR_TRINO_SHARED_SECRET"
          valueFrom:
            secretKeyRef:
              key: "shared-secret"
              name: "default-trino-internal"
              optional: false
        - name: "WEIR_TRINO_TOKEN"
          valueFrom:
            secretKeyRef:
              key: "token"
              name: "default-trino-internal"
              optional: false
        - name: "WEIR_STORAGE_ENDPOINT"
          value: "http://local-storage.default.svc:9000"
        - name: "WEIR_STORAGE_REGION"
          value: "us-east-1"
        - name: "WEIR_STORAGE_BUCKET"
          value: "weir"
        - name: "WEIR_STORAGE_PREFIX"
        - name: "WEIR_STORAGE_PATH_STYLE"
          value: "true"
        image: "registry.example.com/trino:476"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "[[ $(bash /etc/weir/trino/request.sh /v1/info) == *'\"starting\":false'*\
              \ ]]"
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 5
        name: "trino-coordinator"
        ports:
        - containerPort: 7443
          name: "https"
        readinessProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "[[ $(bash /etc/weir/trino/request.sh /v1/info) == *'\"starting\":false'*\
              \ ]]"
          failureThreshold: 5
          periodSeconds: 2
          timeoutSeconds: 5
        resources:
          limits:
            memory: "2Gi"
          requests:
            cpu: "500m"
            memory: "2Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "[[ $(bash /etc/weir/trino/request.sh /v1/info) == *'\"starting\":false'*\
              \ ]]"
          failureThreshold: 300
          periodSeconds: 1
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/weir/trino"
          name: "weir-trino"
        - mountPath: "/etc/weir/storage"
          name: "storage-credentials"
        - mountPath: "/var/lib/weir"
          name: "data"
        - mountPath: "/etc/weir/tls"
          name: "tls"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 1860
      tolerations:
      - effect: "NoExecute"
        key: "node.kubernetes.io/not-ready"
        operator: "Exists"
        tolerationSeconds: 5
      - effect: "NoExecute"
        key: "node.kubernetes.io/unreachable"
        operator: "Exists"
        tolerationSeconds: 5
      volumes:
      - emptyDir: {}
        name: "tmp"
      - configMap:
          items:
          - key: "trino-coordinator.access-control.properties"
            path: "access-control.properties"
          - key: "trino-coordinator.aws.config"
            path: "aws.config"
          - key: "trino-coordinator.catalog.weir.properties"
            path: "catalog/weir.properties"
          - key: "trino-coordinator.config.properties"
            path: "config.properties"
          - key: "trino-coordinator.credentials.sh"
            path: "credentials.sh"
          - key: "trino-coordinator.jvm.config"
            path: "jvm.config"
          - key: "trino-coordinator.log.properties"
            path: "log.properties"
          - key: "trino-coordinator.node.properties"
            path: "node.properties"
          - key: "trino-coordinator.request.sh"
            path: "request.sh"
          - key: "trino-coordinator.start.sh"
            path: "start.sh"
          name: "default-trino"
        name: "weir-trino"
      - name: "storage-credentials"
        secret:
          defaultMode: 288
          secretName: "local-storage"
      - emptyDir: {}
        name: "data"
      - name: "tls"
        secret:
          defaultMode: 288
          secretName: "default-trino-tls"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "default"
    app.kubernetes.io/component: "trino-worker"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "ComputeCluster"
    weir.dev/warehouse: "local"
  name: "default-trino-worker"
  namespace: "default"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "ComputeCluster"
    blockOwnerDeletion: true
    controller: true
    name: "default"
    uid: "00000000-0000-0000-0000-00000000000a"
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "default"
      app.kubernetes.io/component: "trino-worker"
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
        weir.dev/trino-revision: "42c51e0fe21c2730"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "default"
        app.kubernetes.io/component: "trino-worker"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "ComputeCluster"
        weir.dev/warehouse: "local"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "default"
                  app.kubernetes.io/component: "trino-worker"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "default"
                  app.kubernetes.io/component: "trino-worker"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - "bash"
        - "/etc/weir/trino/start.sh"
        - "trino-worker"
        env:
        - name: "WEIR_POD"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "WEIR_TRINO_SHARED_SECRET"
          valueFrom:
            secretKeyRef:
              key: "shared-secret"
              name: "default-trino-internal"
              optional: false
        - name: "WEIR_TRINO_TOKEN"
          valueFrom:
            secretKeyRef:
              key: "token"
              name: "default-trino-internal"
              optional: false
        - name: "WEIR_STORAGE_ENDPOINT"
          value: "http://local-storage.default.svc:9000"
        - name: "WEIR_STORAGE_REGION"
          value: "us-east-1"
        - name: "WEIR_STORAGE_BUCKET"
          value: "weir"
        - name: "WEIR_STORAGE_PREFIX"
        - name: "WEIR_STORAGE_PATH_STYLE"
          value: "true"
        image: "registry.example.com/trino:476"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "[[ $(bash /etc/weir/trino/request.sh /v1/info) == *'\"starting\":false'*\
              \ ]]"
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 5
        name: "trino-worker"
        ports:
        - containerPort: 7443
          name: "https"
        readinessProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "[[ $(bash /etc/weir/trino/request.sh /v1/info) == *'\"starting\":false'*\
              \ ]]"
          failureThreshold: 5
          periodSeconds: 2
          timeoutSeconds: 5
        resources:
          limits:
            memory: "16Gi"
          requests:
            cpu: "4"
            memory: "16Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "[[ $(bash /etc/weir/trino/request.sh /v1/info) == *'\"starting\":false'*\
              \ ]]"
          failureThreshold: 300
          periodSeconds: 1
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/weir/trino"
          name: "weir-trino"
        - mountPath: "/etc/weir/storage"
          name: "storage-credentials"
        - mountPath: "/var/lib/weir"
          name: "data"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 1860
      tolerations:
      - effect: "NoExecute"
        key: "node.kubernetes.io/not-ready"
        operator: "Exists"
        tolerationSeconds: 5
      - effect: "NoExecute"
        key: "node.kubernetes.io/unreachable"
        operator: "Exists"
        tolerationSeconds: 5
      volumes:
      - emptyDir: {}
        name: "tmp"
      - configMap:
          items:
          - key: "trino-worker.access-control.properties"
            path: "access-control.properties"
          - key: "trino-worker.aws.config"
            path: "aws.config"
          - key: "trino-worker.catalog.weir.properties"
            path: "catalog/weir.properties"
          - key: "trino-worker.config.properties"
            path: "config.properties"
          - key: "trino-worker.credentials.sh"
            path: "credentials.sh"
          - key: "trino-worker.jvm.config"
            path: "jvm.config"
          - key: "trino-worker.log.properties"
            path: "log.properties"
          - key: "trino-worker.node.properties"
            path: "node.properties"
          - key: "trino-worker.request.sh"
            path: "request.sh"
          - key: "trino-worker.start.sh"
            path: "start.sh"
          name: "default-trino"
        name: "weir-trino"
      - name: "storage-credentials"
        secret:
          defaultMode: 288
          secretName: "local-storage"
      - emptyDir:
          sizeLimit: "50Gi"
        name: "data"
