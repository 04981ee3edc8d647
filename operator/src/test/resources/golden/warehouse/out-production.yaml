---
apiVersion: "v1"
kind: "Secret"
metadata:
  annotations:
    argocd.argoproj.io/compare-options: "IgnoreExtraneous"
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-admin"
  namespace: "analytics"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-parts"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  annotations:
    argocd.argoproj.io/compare-options: "IgnoreExtraneous"
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-credentials-key"
  namespace: "analytics"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-parts-authority"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-parts-meta"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-parts-gateway"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "compute"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-parts-compute"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-parts-web"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-parts-operator"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-meta"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "gateway"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "web"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "worker"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "compute"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "meta"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "backup"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "restore"
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "weir-system"
      podSelector:
        matchLabels:
          app.kubernetes.io/name: "weir-operator"
    ports:
    - port: 7420
      protocol: "TCP"
  - ports:
    - port: 7400
      protocol: "TCP"
    - port: 7443
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "meta"
    ports:
    - port: 7430
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "lake"
      app.kubernetes.io/component: "meta"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-gateway"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "web"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "worker"
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "weir-system"
      podSelector:
        matchLabels:
          app.kubernetes.io/name: "weir-operator"
    ports:
    - port: 7450
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "lake"
          app.kubernetes.io/component: "trino-coordinator"
    ports:
    - port: 7443
      protocol: "TCP"
  - ports:
    - port: 7400
      protocol: "TCP"
    - port: 7410
      protocol: "TCP"
    - port: 7432
      protocol: "TCP"
    - port: 7460
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "lake"
      app.kubernetes.io/component: "gateway"
  policyTypes:
  - "Ingress"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-meta-group"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
data:
  found: ""
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-meta-members"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  clusterIP: "None"
  ports:
  - appProtocol: "tls"
    name: "grpc"
    port: 7420
    protocol: "TCP"
    targetPort: "grpc"
  - appProtocol: "tls"
    name: "raft"
    port: 7430
    protocol: "TCP"
    targetPort: "raft"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-meta"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  ports:
  - name: "http"
    port: 7400
    protocol: "TCP"
    targetPort: "http"
  - appProtocol: "tls"
    name: "grpc"
    port: 7420
    protocol: "TCP"
    targetPort: "grpc"
  - name: "https"
    port: 7443
    protocol: "TCP"
    targetPort: "https"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
  type: "ClusterIP"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-meta"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "lake"
      app.kubernetes.io/component: "meta"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-meta"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "lake"
      app.kubernetes.io/component: "meta"
  serviceName: "lake-meta-members"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "lake"
        app.kubernetes.io/component: "meta"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "lake"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "lake"
                  app.kubernetes.io/component: "meta"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "lake"
                  app.kubernetes.io/component: "meta"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "WEIR_ROLE"
          value: "meta"
        - name: "WEIR_POD"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "WEIR_ADDRESS"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "WEIR_DATA"
          value: "/var/lib/weir"
        - name: "WEIR_TLS"
          value: "required"
        - name: "WEIR_META_MEMBER"
          value: "$(WEIR_POD).lake-meta-members.analytics.svc:7430"
        - name: "WEIR_STORAGE_ENDPOINT"
          value: "https://s3.eu-central-1.amazonaws.com"
        - name: "WEIR_STORAGE_REGION"
          value: "eu-central-1"
        - name: "WEIR_STORAGE_BUCKET"
          value: "example-lake"
        - name: "WEIR_STORAGE_PREFIX"
          value: "weir"
        - name: "WEIR_STORAGE_PATH_STYLE"
          value: "false"
        - name: "WEIR_SECRETS"
          value: "/etc/weir/secrets"
        - name: "WEIR_DATABASE_URL"
          value: "jdbc:postgresql://postgres.analytics:5432/weir"
        image: "registry.example.com/weir:1.2.3"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health/live"
            port: 7400
          periodSeconds: 10
          timeoutSeconds: 5
        name: "meta"
        ports:
        - containerPort: 7400
          name: "http"
        - containerPort: 7443
          name: "https"
        - containerPort: 7420
          name: "grpc"
        - containerPort: 7430
          name: "raft"
        readinessProbe:
          failureThreshold: 5
          httpGet:
            path: "/health/ready"
            port: 7400
          periodSeconds: 2
          timeoutSeconds: 5
        resources:
          limits:
            memory: "2Gi"
          requests:
            cpu: "500m"
            memory: "1Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/health/live"
            port: 7400
          periodSeconds: 1
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/weir/parts"
          name: "parts"
        - mountPath: "/etc/weir/tls"
          name: "tls"
        - mountPath: "/etc/weir/meta-group"
          name: "meta-group"
        - mountPath: "/var/lib/weir"
          name: "data"
        - mountPath: "/etc/weir/admin"
          name: "admin"
        - mountPath: "/etc/weir/storage"
          name: "storage-credentials"
        - mountPath: "/etc/weir/secrets/weir-oidc"
          name: "oidc"
        - mountPath: "/etc/weir/database"
          name: "database"
        - mountPath: "/etc/weir/database-ca"
          name: "database-ca"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
      - name: "parts"
        secret:
          defaultMode: 288
          secretName: "lake-parts"
      - name: "tls"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          - key: "tls.crt"
            path: "tls.crt"
          - key: "tls.key"
            path: "tls.key"
          secretName: "lake-parts-meta"
      - configMap:
          name: "lake-meta-group"
        name: "meta-group"
      - name: "admin"
        secret:
          defaultMode: 288
          items:
          - key: "token"
            path: "token"
          secretName: "lake-admin"
      - name: "storage-credentials"
        secret:
          defaultMode: 288
          items:
          - key: "accessKey"
            path: "access-key-id"
          - key: "secretKey"
            path: "secret-access-key"
          secretName: "lake-s3"
      - name: "oidc"
        secret:
          defaultMode: 288
          items:
          - key: "clientSecret"
            path: "clientSecret"
          optional: true
          secretName: "weir-oidc"
      - name: "database"
        secret:
          defaultMode: 288
          items:
          - key: "password"
            path: "password"
          - key: "username"
            path: "username"
          secretName: "lake-postgres"
      - name: "database-ca"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          optional: true
          secretName: "lake-postgres"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      annotations:
        argocd.argoproj.io/compare-options: "IgnoreExtraneous"
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "20Gi"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "compute"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-compute-nodes"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  clusterIP: "None"
  ports:
  - appProtocol: "tls"
    name: "query"
    port: 7440
    protocol: "TCP"
    targetPort: "query"
  publishNotReadyAddresses: true
  selector:
    weir.dev/warehouse: "lake"
    app.kubernetes.io/component: "compute"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-gateway-pods"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  clusterIP: "None"
  ports:
  - appProtocol: "tls"
    name: "parts"
    port: 7450
    protocol: "TCP"
    targetPort: "parts"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-gateway-all"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  clusterIP: "None"
  ports:
  - appProtocol: "tcp"
    name: "postgres-wire"
    port: 7432
    protocol: "TCP"
    targetPort: "postgres-wire"
  - appProtocol: "tls"
    name: "parts"
    port: 7450
    protocol: "TCP"
    targetPort: "parts"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-gateway"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  ports:
  - name: "http"
    port: 7400
    protocol: "TCP"
    targetPort: "http"
  - name: "flight-sql"
    port: 7410
    protocol: "TCP"
    targetPort: "flight-sql"
  - appProtocol: "tcp"
    name: "postgres-wire"
    port: 7432
    protocol: "TCP"
    targetPort: "postgres-wire"
  - name: "https"
    port: 7443
    protocol: "TCP"
    targetPort: "https"
  - name: "scaler"
    port: 7460
    protocol: "TCP"
    targetPort: "scaler"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
  type: "ClusterIP"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-gateway"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "lake"
      app.kubernetes.io/component: "gateway"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-gateway"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "lake"
      app.kubernetes.io/component: "gateway"
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "lake"
        app.kubernetes.io/component: "gateway"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "lake"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "lake"
                  app.kubernetes.io/component: "gateway"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "lake"
                  app.kubernetes.io/component: "gateway"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "WEIR_ROLE"
          value: "gateway"
        - name: "WEIR_POD"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "WEIR_ADDRESS"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "WEIR_DATA"
          value: "/var/lib/weir"
        - name: "WEIR_TLS"
          value: "required"
        - name: "WEIR_META_TARGET"
          value: "dns:///lake-meta.analytics.svc:7420"
        - name: "WEIR_META_URL"
          value: "https://lake-meta.analytics.svc:7443"
        - name: "WEIR_GATEWAY_ALL_TARGET"
          value: "lake-gateway-all.analytics.svc:7450"
        - name: "WEIR_COMPUTE_NAME"
          value: "lake-compute.analytics.svc"
        - name: "WEIR_STORAGE_ENDPOINT"
          value: "https://s3.eu-central-1.amazonaws.com"
        - name: "WEIR_STORAGE_REGION"
          value: "eu-central-1"
        - name: "WEIR_STORAGE_BUCKET"
          value: "example-lake"
        - name: "WEIR_STORAGE_PREFIX"
          value: "weir"
        - name: "WEIR_STORAGE_PATH_STYLE"
          value: "false"
        - name: "WEIR_DATABASE_URL"
          value: "jdbc:postgresql://postgres.analytics:5432/weir"
        - name: "WEIR_SECRETS"
          value: "/etc/weir/secrets"
        image: "registry.example.com/weir:1.2.3"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health/live"
            port: 7400
          periodSeconds: 10
          timeoutSeconds: 5
        name: "gateway"
        ports:
        - containerPort: 7400
          name: "http"
        - containerPort: 7410
          name: "flight-sql"
        - containerPort: 7432
          name: "postgres-wire"
        - containerPort: 7450
          name: "parts"
        - containerPort: 7460
          name: "scaler"
        - containerPort: 7443
          name: "https"
        readinessProbe:
          failureThreshold: 5
          httpGet:
            path: "/health/ready"
            port: 7400
          periodSeconds: 2
          timeoutSeconds: 5
        resources:
          limits:
            memory: "1536Mi"
          requests:
            cpu: "250m"
            memory: "1536Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/health/live"
            port: 7400
          periodSeconds: 1
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/weir/parts"
          name: "parts"
        - mountPath: "/etc/weir/tls"
          name: "tls"
        - mountPath: "/etc/weir/storage"
          name: "storage-credentials"
        - mountPath: "/etc/weir/database"
          name: "database"
        - mountPath: "/etc/weir/database-ca"
          name: "database-ca"
        - mountPath: "/etc/weir/secrets"
          name: "connections"
        - mountPath: "/var/lib/weir"
          name: "data"
        - mountPath: "/etc/weir/admin"
          name: "admin"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 130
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
      - name: "parts"
        secret:
          defaultMode: 288
          secretName: "lake-parts"
      - name: "tls"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          - key: "tls.crt"
            path: "tls.crt"
          - key: "tls.key"
            path: "tls.key"
          secretName: "lake-parts-gateway"
      - name: "storage-credentials"
        secret:
          defaultMode: 288
          items:
          - key: "accessKey"
            path: "access-key-id"
          - key: "secretKey"
            path: "secret-access-key"
          secretName: "lake-s3"
      - name: "database"
        secret:
          defaultMode: 288
          items:
          - key: "password"
            path: "password"
          - key: "username"
            path: "username"
          secretName: "lake-postgres"
      - name: "database-ca"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          optional: true
          secretName: "lake-postgres"
      - name: "connections"
        secret:
          defaultMode: 288
          optional: true
          secretName: "lake-connections"
      - emptyDir: {}
        name: "data"
      - name: "admin"
        secret:
          defaultMode: 288
          items:
          - key: "token"
            path: "token"
          secretName: "lake-admin"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-web"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  ports:
  - name: "http"
    port: 7400
    protocol: "TCP"
    targetPort: "http"
  - name: "https"
    port: 7443
    protocol: "TCP"
    targetPort: "https"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "web"
  type: "ClusterIP"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-web"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "lake"
      app.kubernetes.io/component: "web"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-web"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "lake"
      app.kubernetes.io/component: "web"
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "lake"
        app.kubernetes.io/component: "web"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "lake"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "lake"
                  app.kubernetes.io/component: "web"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "lake"
                  app.kubernetes.io/component: "web"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "WEIR_ROLE"
          value: "web"
        - name: "WEIR_POD"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "WEIR_ADDRESS"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "WEIR_DATA"
          value: "/var/lib/weir"
        - name: "WEIR_TLS"
          value: "required"
        - name: "WEIR_META_TARGET"
          value: "dns:///lake-meta.analytics.svc:7420"
        - name: "WEIR_META_URL"
          value: "https://lake-meta.analytics.svc:7443"
        - name: "WEIR_GATEWAY_TARGET"
          value: "lake-gateway-pods.analytics.svc:7450"
        - name: "WEIR_GATEWAY_ALL_TARGET"
          value: "lake-gateway-all.analytics.svc:7450"
        - name: "WEIR_WEB_DRAIN"
          value: "25S"
        - name: "WEIR_PUBLIC_URL"
          value: "https://weir.example.com"
        - name: "WEIR_TRUSTED_PROXIES"
          value: "10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,172.16.0.0/12,192.168.0.0/16,::1,fc00::/7"
        - name: "WEIR_DATABASE_URL"
          value: "jdbc:postgresql://postgres.analytics:5432/weir"
        - name: "WEIR_REDIS_URL"
          value: "rediss://redis.analytics:6379"
        - name: "WEIR_REDIS_PREFIX"
          value: "analytics.lake"
        - name: "WEIR_SEARCH_URL"
          value: "https://opensearch.analytics:9200"
        - name: "WEIR_SEARCH_PREFIX"
          value: "analytics.lake"
        - name: "WEIR_SECRETS"
          value: "/etc/weir/secrets"
        - name: "WEIR_MAIL_SERVER"
          value: "smtp://smtp.example.com:587"
        - name: "WEIR_MAIL_FROM"
          value: "weir@example.com"
        - name: "WEIR_WEBHOOK_ALLOW"
          value: "chat.intern.example,10.1.0.0/16"
        - name: "WEIR_STORAGE_ENDPOINT"
          value: "https://s3.eu-central-1.amazonaws.com"
        - name: "WEIR_STORAGE_REGION"
          value: "eu-central-1"
        - name: "WEIR_STORAGE_BUCKET"
          value: "example-lake"
        - name: "WEIR_STORAGE_PREFIX"
          value: "weir"
        - name: "WEIR_STORAGE_PATH_STYLE"
          value: "false"
        - name: "WEIR_JOBS_MAX"
          value: "0"
        image: "registry.example.com/weir:1.2.3"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health/live"
            port: 7400
          periodSeconds: 10
          timeoutSeconds: 5
        name: "web"
        ports:
        - containerPort: 7400
          name: "http"
        - containerPort: 7443
          name: "https"
        readinessProbe:
          failureThreshold: 5
          httpGet:
            path: "/health/ready"
            port: 7400
          periodSeconds: 2
          timeoutSeconds: 5
        resources:
          limits:
            memory: "768Mi"
          requests:
            cpu: "250m"
            memory: "768Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/health/live"
            port: 7400
          periodSeconds: 1
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/weir/parts"
          name: "parts"
        - mountPath: "/etc/weir/tls"
          name: "tls"
        - mountPath: "/etc/weir/database"
          name: "database"
        - mountPath: "/etc/weir/database-ca"
          name: "database-ca"
        - mountPath: "/etc/weir/redis"
          name: "redis"
        - mountPath: "/etc/weir/search"
          name: "search"
        - mountPath: "/etc/weir/secrets/_teams"
          name: "team-webhooks"
        - mountPath: "/etc/weir/secrets/mail"
          name: "mail"
        - mountPath: "/etc/weir/secrets/chat-webhook"
          name: "webhook-0"
        - mountPath: "/etc/weir/storage"
          name: "storage-credentials"
        - mountPath: "/var/lib/weir"
          name: "data"
        - mountPath: "/etc/weir/admin"
          name: "admin"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 45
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
      - name: "parts"
        secret:
          defaultMode: 288
          secretName: "lake-parts"
      - name: "tls"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          - key: "tls.crt"
            path: "tls.crt"
          - key: "tls.key"
            path: "tls.key"
          secretName: "lake-parts-web"
      - name: "database"
        secret:
          defaultMode: 288
          items:
          - key: "password"
            path: "password"
          - key: "username"
            path: "username"
          secretName: "lake-postgres"
      - name: "database-ca"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          optional: true
          secretName: "lake-postgres"
      - name: "redis"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          - key: "password"
            path: "password"
          - key: "username"
            path: "username"
          optional: true
          secretName: "lake-redis"
      - name: "search"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          - key: "password"
            path: "password"
          - key: "username"
            path: "username"
          optional: true
          secretName: "lake-opensearch"
      - name: "team-webhooks"
        secret:
          defaultMode: 288
          optional: true
          secretName: "lake-team-webhooks"
      - name: "mail"
        secret:
          defaultMode: 288
          optional: true
          secretName: "lake-smtp"
      - name: "webhook-0"
        secret:
          defaultMode: 288
          optional: true
          secretName: "chat-webhook"
      - name: "storage-credentials"
        secret:
          defaultMode: 288
          items:
          - key: "accessKey"
            path: "access-key-id"
          - key: "secretKey"
            path: "secret-access-key"
          secretName: "lake-s3"
      - emptyDir: {}
        name: "data"
      - name: "admin"
        secret:
          defaultMode: 288
          items:
          - key: "token"
            path: "token"
          secretName: "lake-admin"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "worker"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-worker"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "lake"
      app.kubernetes.io/component: "worker"
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "lake"
        app.kubernetes.io/component: "worker"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "lake"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "lake"
                  app.kubernetes.io/component: "worker"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "lake"
                  app.kubernetes.io/component: "worker"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "WEIR_ROLE"
          value: "worker"
        - name: "WEIR_POD"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "WEIR_ADDRESS"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "WEIR_DATA"
          value: "/var/lib/weir"
        - name: "WEIR_TLS"
          value: "required"
        - name: "WEIR_META_TARGET"
          value: "dns:///lake-meta.analytics.svc:7420"
        - name: "WEIR_META_URL"
          value: "https://lake-meta.analytics.svc:7443"
        - name: "WEIR_GATEWAY_TARGET"
          value: "lake-gateway-pods.analytics.svc:7450"
        - name: "WEIR_GATEWAY_ALL_TARGET"
          value: "lake-gateway-all.analytics.svc:7450"
        - name: "WEIR_WEB_DRAIN"
          value: "25S"
        - name: "WEIR_PUBLIC_URL"
          value: "https://weir.example.com"
        - name: "WEIR_DATABASE_URL"
          value: "jdbc:postgresql://postgres.analytics:5432/weir"
        - name: "WEIR_REDIS_URL"
          value: "rediss://redis.analytics:6379"
        - name: "WEIR_REDIS_PREFIX"
          value: "analytics.lake"
        - name: "WEIR_SEARCH_URL"
          value: "https://opensearch.analytics:9200"
        - name: "WEIR_SEARCH_PREFIX"
          value: "analytics.lake"
        - name: "WEIR_SECRETS"
          value: "/etc/weir/secrets"
        - name: "WEIR_MAIL_SERVER"
          value: "smtp://smtp.example.com:587"
        - name: "WEIR_MAIL_FROM"
          value: "weir@example.com"
        - name: "WEIR_WEBHOOK_ALLOW"
          value: "chat.intern.example,10.1.0.0/16"
        - name: "WEIR_STORAGE_ENDPOINT"
          value: "https://s3.eu-central-1.amazonaws.com"
        - name: "WEIR_STORAGE_REGION"
          value: "eu-central-1"
        - name: "WEIR_STORAGE_BUCKET"
          value: "example-lake"
        - name: "WEIR_STORAGE_PREFIX"
          value: "weir"
        - name: "WEIR_STORAGE_PATH_STYLE"
          value: "false"
        - name: "WEIR_JOBS_MAX"
          value: "4"
        image: "registry.example.com/weir:1.2.3"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health/live"
            port: 7400
          periodSeconds: 10
          timeoutSeconds: 5
        name: "worker"
        ports:
        - containerPort: 7400
          name: "http"
        readinessProbe:
          failureThreshold: 5
          httpGet:
            path: "/health/ready"
            port: 7400
          periodSeconds: 2
          timeoutSeconds: 5
        resources:
          limits:
            memory: "768Mi"
          requests:
            cpu: "250m"
            memory: "768Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/health/live"
            port: 7400
          periodSeconds: 1
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/weir/parts"
          name: "parts"
        - mountPath: "/etc/weir/tls"
          name: "tls"
        - mountPath: "/etc/weir/database"
          name: "database"
        - mountPath: "/etc/weir/database-ca"
          name: "database-ca"
        - mountPath: "/etc/weir/redis"
          name: "redis"
        - mountPath: "/etc/weir/search"
          name: "search"
        - mountPath: "/etc/weir/secrets/_teams"
          name: "team-webhooks"
        - mountPath: "/etc/weir/secrets/mail"
          name: "mail"
        - mountPath: "/etc/weir/secrets/chat-webhook"
          name: "webhook-0"
        - mountPath: "/etc/weir/storage"
          name: "storage-credentials"
        - mountPath: "/var/lib/weir"
          name: "data"
        - mountPath: "/etc/weir/admin"
          name: "admin"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 45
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
      - name: "parts"
        secret:
          defaultMode: 288
          secretName: "lake-parts"
      - name: "tls"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          - key: "tls.crt"
            path: "tls.crt"
          - key: "tls.key"
            path: "tls.key"
          secretName: "lake-parts-web"
      - name: "database"
        secret:
          defaultMode: 288
          items:
          - key: "password"
            path: "password"
          - key: "username"
            path: "username"
          secretName: "lake-postgres"
      - name: "database-ca"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          optional: true
          secretName: "lake-postgres"
      - name: "redis"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          - key: "password"
            path: "password"
          - key: "username"
            path: "username"
          optional: true
          secretName: "lake-redis"
      - name: "search"
        secret:
          defaultMode: 288
          items:
          - key: "ca.crt"
            path: "ca.crt"
          - key: "password"
            path: "password"
          - key: "username"
            path: "username"
          optional: true
          secretName: "lake-opensearch"
      - name: "team-webhooks"
        secret:
          defaultMode: 288
          optional: true
          secretName: "lake-team-webhooks"
      - name: "mail"
        secret:
          defaultMode: 288
          optional: true
          secretName: "lake-smtp"
      - name: "webhook-0"
        secret:
          defaultMode: 288
          optional: true
          secretName: "chat-webhook"
      - name: "storage-credentials"
        secret:
          defaultMode: 288
          items:
          - key: "accessKey"
            path: "access-key-id"
          - key: "secretKey"
            path: "secret-access-key"
          secretName: "lake-s3"
      - emptyDir: {}
        name: "data"
      - name: "admin"
        secret:
          defaultMode: 288
          items:
          - key: "token"
            path: "token"
          secretName: "lake-admin"
---
apiVersion: "networking.k8s.io/v1"
kind: "Ingress"
metadata:
  annotations:
    cert-manager.io/cluster-issuer: "letsencrypt"
    projectcontour.io/websocket-routes: "/api/v1/live"
    projectcontour.io/response-timeout: "infinity"
    ingress.kubernetes.io/force-ssl-redirect: "true"
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "lake"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "lake"
  name: "lake-web"
  namespace: "analytics"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "lake"
    uid: "00000000-0000-0000-0000-000000000002"
spec:
  ingressClassName: "nginx"
  rules:
  - host: "weir.example.com"
    http:
      paths:
      - backend:
          service:
            name: "lake-web"
            port:
              name: "http"
        path: "/api/v1/live"
        pathType: "Prefix"
      - backend:
          service:
            name: "lake-meta"
            port:
              name: "http"
        path: "/iceberg/v1"
        pathType: "Prefix"
      - backend:
          service:
            name: "lake-web"
            port:
              name: "http"
        path: "/"
        pathType: "Prefix"
  tls:
  - hosts:
    - "weir.example.com"
    secretName: "weir-tls"
