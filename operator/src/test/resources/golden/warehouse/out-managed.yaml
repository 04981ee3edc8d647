---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-parts"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-credentials-key"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "storage"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-storage"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "database"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-database"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-redis"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-parts-authority"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-parts-meta"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-parts-gateway"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "compute"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-parts-compute"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-parts-web"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-parts-operator"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-meta"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "gateway"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "web"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "worker"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "compute"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "meta"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "backup"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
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
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "meta"
    ports:
    - port: 7430
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "meta"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-gateway"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "web"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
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
          weir.dev/warehouse: "team"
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
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "gateway"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "storage"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-storage"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "meta"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "gateway"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "compute"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "trino-coordinator"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "trino-worker"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "web"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "worker"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "backup"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "restore"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "storage"
    ports:
    - port: 9000
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "storage"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "database"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-database"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "meta"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "gateway"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "web"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "worker"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "backup"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "restore"
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "weir-system"
      podSelector:
        matchLabels:
          app.kubernetes.io/name: "weir-operator"
    ports:
    - port: 5432
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "database"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-redis"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "web"
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "worker"
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "weir-system"
      podSelector:
        matchLabels:
          app.kubernetes.io/name: "weir-operator"
    ports:
    - port: 6379
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "redis"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "search"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-search"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          weir.dev/warehouse: "team"
          app.kubernetes.io/component: "web"
    ports:
    - port: 9200
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "search"
  policyTypes:
  - "Ingress"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "storage"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-storage-members"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  clusterIP: "None"
  ports:
  - appProtocol: "tcp"
    name: "s3"
    port: 9000
    protocol: "TCP"
    targetPort: "s3"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "storage"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "storage"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-storage"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ports:
  - appProtocol: "tcp"
    name: "s3"
    port: 9000
    protocol: "TCP"
    targetPort: "s3"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "storage"
  type: "ClusterIP"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "storage"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-storage"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Delete"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 4
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "storage"
  serviceName: "team-storage-members"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "team"
        app.kubernetes.io/component: "storage"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "team"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "team"
                  app.kubernetes.io/component: "storage"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "team"
                  app.kubernetes.io/component: "storage"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - "server"
        - "http://team-storage-{0...3}.team-storage-members.data.svc:9000/data"
        env:
        - name: "MINIO_ROOT_USER"
          valueFrom:
            secretKeyRef:
              key: "access-key-id"
              name: "team-storage"
              optional: false
        - name: "MINIO_ROOT_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "secret-access-key"
              name: "team-storage"
              optional: false
        - name: "HOME"
          value: "/tmp"
        image: "registry.example.com/minio:1"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/minio/health/live"
            port: 9000
          periodSeconds: 10
          timeoutSeconds: 5
        name: "storage"
        ports:
        - containerPort: 9000
          name: "s3"
        readinessProbe:
          failureThreshold: 5
          httpGet:
            path: "/minio/health/ready"
            port: 9000
          periodSeconds: 2
          timeoutSeconds: 5
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/minio/health/live"
            port: 9000
          periodSeconds: 1
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/data"
          name: "data"
      enableServiceLinks: false
      imagePullSecrets:
      - name: "mirror"
      initContainers:
      - command:
        - "sh"
        - "-c"
        - |
          set -e
          cd "$0"
          work=.minio.sys/ownership
          own() {
            for file in "$1"/* "$1"/.[!.]* "$1"/..?*; do
              if [ -d "$file" ]; then
                own "$file"
              elif [ -f "$file" ] && [ ! -O "$file" ]; then
                cp "$file" $work/copy
                sync $work/copy
                mv -f $work/copy "$file"
              fi
            done
          }
          if [ -d $work ] || { [ -f .minio.sys/format.json ] && [ ! -O .minio.sys/format.json ]; }; then
            [ -w .minio.sys ] || { echo "the data belongs to another user; change fsGroup together with runAsUser" >&2; exit 1; }
            rm -f $work/copy
            mkdir -p $work
            own .
            rmdir $work
          fi
        - "/data"
        image: "registry.example.com/minio:1"
        name: "ownership"
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/data"
          name: "data"
      - command:
        - "mkdir"
        - "-p"
        - "/data/weir"
        image: "registry.example.com/minio:1"
        name: "bucket"
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/data"
          name: "data"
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
          storage: "100Gi"
      storageClassName: "fast"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "storage"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-storage"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "storage"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "database"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-database"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ports:
  - appProtocol: "tcp"
    name: "postgresql"
    port: 5432
    protocol: "TCP"
    targetPort: "postgresql"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "database"
  type: "ClusterIP"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "database"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-database"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Delete"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "database"
  serviceName: "team-database"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "team"
        app.kubernetes.io/component: "database"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "team"
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "POSTGRES_USER"
          valueFrom:
            secretKeyRef:
              key: "username"
              name: "team-database"
              optional: false
        - name: "POSTGRES_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "team-database"
              optional: false
        - name: "POSTGRES_DB"
          value: "weir"
        - name: "PGDATA"
          value: "/var/lib/postgresql/data/pgdata"
        image: "registry.example.com/postgres:17"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: 5432
          timeoutSeconds: 5
        name: "database"
        ports:
        - containerPort: 5432
          name: "postgresql"
        readinessProbe:
          failureThreshold: 5
          periodSeconds: 2
          tcpSocket:
            port: 5432
          timeoutSeconds: 5
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          periodSeconds: 1
          tcpSocket:
            port: 5432
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/var/lib/postgresql/data"
          name: "data"
        - mountPath: "/var/run/postgresql"
          name: "sockets"
      enableServiceLinks: false
      imagePullSecrets:
      - name: "mirror"
      initContainers:
      - command:
        - "sh"
        - "-c"
        - |
          set -e
          cd "$0"
          if [ -d pgdata ] && [ ! -O pgdata ]; then
            [ -w pgdata ] || { echo "pgdata belongs to another user; change fsGroup together with runAsUser" >&2; exit 1; }
            mv pgdata pgdata.old
          fi
          if [ -d pgdata.old ]; then
            mkdir -p -m 700 pgdata
            for file in pgdata.old/*; do [ ! -e "$file" ] || mv "$file" pgdata/; done
            rmdir pgdata.old
          fi
        - "/var/lib/postgresql/data"
        image: "registry.example.com/postgres:17"
        name: "ownership"
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/var/lib/postgresql/data"
          name: "data"
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 60
      volumes:
      - emptyDir: {}
        name: "tmp"
      - emptyDir: {}
        name: "sockets"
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
          storage: "5Gi"
      storageClassName: "fast"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-redis"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ports:
  - appProtocol: "tcp"
    name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: "redis"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "redis"
  type: "ClusterIP"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-redis"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Delete"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "redis"
  serviceName: "team-redis"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "team"
        app.kubernetes.io/component: "redis"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "team"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "redis-server"
        - "--dir"
        - "/data"
        - "--appendonly"
        - "yes"
        - "--appendfsync"
        - "always"
        - "--maxmemory-policy"
        - "noeviction"
        - "--requirepass"
        - "$(REDIS_PASSWORD)"
        env:
        - name: "REDIS_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "team-redis"
              optional: false
        image: "registry.example.com/redis:8"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: 6379
          timeoutSeconds: 5
        name: "redis"
        ports:
        - containerPort: 6379
          name: "redis"
        readinessProbe:
          failureThreshold: 5
          periodSeconds: 2
          tcpSocket:
            port: 6379
          timeoutSeconds: 5
        resources:
          limits:
            memory: "256Mi"
          requests:
            cpu: "50m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          periodSeconds: 1
          tcpSocket:
            port: 6379
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/data"
          name: "data"
      enableServiceLinks: false
      imagePullSecrets:
      - name: "mirror"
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
          storage: "1Gi"
      storageClassName: "fast"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "search"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-search"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  ports:
  - name: "http"
    port: 9200
    protocol: "TCP"
    targetPort: "http"
  selector:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "search"
  type: "ClusterIP"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "search"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-search"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Delete"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "search"
  serviceName: "team-search"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      labels:
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "team"
        app.kubernetes.io/component: "search"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "team"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "env"
        - "OPENSEARCH_PATH_CONF=/tmp/settings"
        - "/usr/share/opensearch/bin/opensearch"
        - "-Ediscovery.type=single-node"
        - "-Enetwork.host=0.0.0.0"
        - "-Enode.store.allow_mmap=false"
        - "-Eplugins.security.disabled=true"
        env:
        - name: "OPENSEARCH_JAVA_OPTS"
          value: "-Xms512m -Xmx512m"
        image: "registry.example.com/opensearch:3"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: 9200
          timeoutSeconds: 5
        name: "search"
        ports:
        - containerPort: 9200
          name: "http"
        readinessProbe:
          failureThreshold: 5
          periodSeconds: 2
          tcpSocket:
            port: 9200
          timeoutSeconds: 5
        resources:
          limits:
            memory: "2Gi"
          requests:
            cpu: "100m"
            memory: "2Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          periodSeconds: 1
          tcpSocket:
            port: 9200
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/usr/share/opensearch/logs"
          name: "logs"
        - mountPath: "/usr/share/opensearch/data"
          name: "data"
      enableServiceLinks: false
      imagePullSecrets:
      - name: "mirror"
      initContainers:
      - command:
        - "cp"
        - "-rT"
        - "/usr/share/opensearch/config"
        - "/tmp/settings"
        image: "registry.example.com/opensearch:3"
        name: "settings"
        resources:
          limits:
            memory: "2Gi"
          requests:
            cpu: "100m"
            memory: "2Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
      - emptyDir: {}
        name: "logs"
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
          storage: "2Gi"
      storageClassName: "fast"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-meta-group"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
data:
  found: ""
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-meta-members"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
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
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-meta"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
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
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
  type: "ClusterIP"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-meta"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "meta"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "meta"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-meta"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Delete"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "meta"
  serviceName: "team-meta-members"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
        example.com/note: "meta"
      labels:
        team: "data"
        app.kubernetes.io/name: "weir"
        app.kubernetes.io/instance: "team"
        app.kubernetes.io/component: "meta"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "team"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "team"
                  app.kubernetes.io/component: "meta"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "team"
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
          value: "$(WEIR_POD).team-meta-members.data.svc:7430"
        - name: "WEIR_STORAGE_ENDPOINT"
          value: "http://team-storage.data.svc:9000"
        - name: "WEIR_STORAGE_REGION"
          value: "us-east-1"
        - name: "WEIR_STORAGE_BUCKET"
          value: "weir"
        - name: "WEIR_STORAGE_PREFIX"
        - name: "WEIR_STORAGE_PATH_STYLE"
          value: "true"
        - name: "WEIR_DATABASE_URL"
          value: "jdbc:postgresql://team-database.data.svc:5432/weir"
        image: "mirror.example.com/weir:2.0"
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
            cpu: "2"
            memory: "2Gi"
          requests:
            cpu: "1"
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
        - mountPath: "/etc/weir/database"
          name: "database"
      enableServiceLinks: false
      imagePullSecrets:
      - name: "mirror"
      nodeSelector:
        disk: "ssd"
      priorityClassName: "high"
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
      tolerations:
      - effect: "NoSchedule"
        key: "data"
        operator: "Exists"
      volumes:
      - emptyDir: {}
        name: "tmp"
      - name: "parts"
        secret:
          defaultMode: 288
          secretName: "team-parts"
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
          secretName: "team-parts-meta"
      - configMap:
          name: "team-meta-group"
        name: "meta-group"
      - name: "admin"
        secret:
          defaultMode: 288
          items:
          - key: "admin"
            path: "token"
          secretName: "chosen"
      - name: "storage-credentials"
        secret:
          defaultMode: 288
          secretName: "team-storage"
      - name: "database"
        secret:
          defaultMode: 288
          secretName: "team-database"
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
          storage: "2Gi"
      storageClassName: "fast"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "compute"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-compute-nodes"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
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
    weir.dev/warehouse: "team"
    app.kubernetes.io/component: "compute"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-gateway-pods"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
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
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-gateway-all"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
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
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-gateway"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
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
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
  type: "ClusterIP"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-gateway"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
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
        app.kubernetes.io/instance: "team"
        app.kubernetes.io/component: "gateway"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "team"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "team"
                  app.kubernetes.io/component: "gateway"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "team"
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
          value: "dns:///team-meta.data.svc:7420"
        - name: "WEIR_META_URL"
          value: "https://team-meta.data.svc:7443"
        - name: "WEIR_GATEWAY_ALL_TARGET"
          value: "team-gateway-all.data.svc:7450"
        - name: "WEIR_COMPUTE_NAME"
          value: "team-compute.data.svc"
        - name: "WEIR_STORAGE_ENDPOINT"
          value: "http://team-storage.data.svc:9000"
        - name: "WEIR_STORAGE_REGION"
          value: "us-east-1"
        - name: "WEIR_STORAGE_BUCKET"
          value: "weir"
        - name: "WEIR_STORAGE_PREFIX"
        - name: "WEIR_STORAGE_PATH_STYLE"
          value: "true"
        - name: "WEIR_DATABASE_URL"
          value: "jdbc:postgresql://team-database.data.svc:5432/weir"
        - name: "WEIR_SECRETS"
          value: "/etc/weir/secrets"
        image: "mirror.example.com/weir:2.0"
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
        - mountPath: "/etc/weir/secrets"
          name: "connections"
        - mountPath: "/var/lib/weir"
          name: "data"
        - mountPath: "/etc/weir/admin"
          name: "admin"
      enableServiceLinks: false
      imagePullSecrets:
      - name: "mirror"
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
          secretName: "team-parts"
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
          secretName: "team-parts-gateway"
      - name: "storage-credentials"
        secret:
          defaultMode: 288
          secretName: "team-storage"
      - name: "database"
        secret:
          defaultMode: 288
          secretName: "team-database"
      - name: "connections"
        secret:
          defaultMode: 288
          optional: true
          secretName: "team-connections"
      - emptyDir: {}
        name: "data"
      - name: "admin"
        secret:
          defaultMode: 288
          items:
          - key: "admin"
            path: "token"
          secretName: "chosen"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-web"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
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
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "web"
  type: "ClusterIP"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-web"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
      app.kubernetes.io/component: "web"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-web"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir"
      app.kubernetes.io/instance: "team"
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
        app.kubernetes.io/instance: "team"
        app.kubernetes.io/component: "web"
        app.kubernetes.io/managed-by: "weir-operator"
        weir.dev/owner-kind: "Warehouse"
        weir.dev/warehouse: "team"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "team"
                  app.kubernetes.io/component: "web"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "weir"
                  app.kubernetes.io/instance: "team"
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
          value: "dns:///team-meta.data.svc:7420"
        - name: "WEIR_META_URL"
          value: "https://team-meta.data.svc:7443"
        - name: "WEIR_GATEWAY_TARGET"
          value: "team-gateway-pods.data.svc:7450"
        - name: "WEIR_GATEWAY_ALL_TARGET"
          value: "team-gateway-all.data.svc:7450"
        - name: "WEIR_WEB_DRAIN"
          value: "25S"
        - name: "WEIR_PUBLIC_URL"
          value: "http://team.example.com"
        - name: "WEIR_TRUSTED_PROXIES"
          value: "10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,172.16.0.0/12,192.168.0.0/16,::1,fc00::/7"
        - name: "WEIR_DATABASE_URL"
          value: "jdbc:postgresql://team-database.data.svc:5432/weir"
        - name: "WEIR_REDIS_URL"
          value: "redis://team-redis.data.svc:6379"
        - name: "WEIR_REDIS_PREFIX"
          value: "data.team"
        - name: "WEIR_SEARCH_URL"
          value: "http://team-search.data.svc:9200"
        - name: "WEIR_SEARCH_PREFIX"
          value: "data.team"
        - name: "WEIR_SECRETS"
          value: "/etc/weir/secrets"
        - name: "WEIR_STORAGE_ENDPOINT"
          value: "http://team-storage.data.svc:9000"
        - name: "WEIR_STORAGE_REGION"
          value: "us-east-1"
        - name: "WEIR_STORAGE_BUCKET"
          value: "weir"
        - name: "WEIR_STORAGE_PREFIX"
        - name: "WEIR_STORAGE_PATH_STYLE"
          value: "true"
        image: "mirror.example.com/weir:2.0"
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
        - mountPath: "/etc/weir/redis"
          name: "redis"
        - mountPath: "/etc/weir/secrets/_teams"
          name: "team-webhooks"
        - mountPath: "/etc/weir/storage"
          name: "storage-credentials"
        - mountPath: "/var/lib/weir"
          name: "data"
        - mountPath: "/etc/weir/admin"
          name: "admin"
      enableServiceLinks: false
      imagePullSecrets:
      - name: "mirror"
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
          secretName: "team-parts"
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
          secretName: "team-parts-web"
      - name: "database"
        secret:
          defaultMode: 288
          secretName: "team-database"
      - name: "redis"
        secret:
          defaultMode: 288
          items:
          - key: "password"
            path: "password"
          secretName: "team-redis"
      - name: "team-webhooks"
        secret:
          defaultMode: 288
          optional: true
          secretName: "team-team-webhooks"
      - name: "storage-credentials"
        secret:
          defaultMode: 288
          secretName: "team-storage"
      - emptyDir: {}
        name: "data"
      - name: "admin"
        secret:
          defaultMode: 288
          items:
          - key: "admin"
            path: "token"
          secretName: "chosen"
---
apiVersion: "networking.k8s.io/v1"
kind: "Ingress"
metadata:
  annotations:
    projectcontour.io/websocket-routes: "/api/v1/live"
    projectcontour.io/response-timeout: "infinity"
  labels:
    app.kubernetes.io/name: "weir"
    app.kubernetes.io/instance: "team"
    app.kubernetes.io/component: "web"
    app.kubernetes.io/managed-by: "weir-operator"
    weir.dev/owner-kind: "Warehouse"
    weir.dev/warehouse: "team"
  name: "team-web"
  namespace: "data"
  ownerReferences:
  - apiVersion: "weir.dev/v1alpha1"
    kind: "Warehouse"
    blockOwnerDeletion: true
    controller: true
    name: "team"
    uid: "00000000-0000-0000-0000-000000000003"
spec:
  rules:
  - host: "team.example.com"
    http:
      paths:
      - backend:
          service:
            name: "team-web"
            port:
              name: "http"
        path: "/api/v1/live"
        pathType: "Prefix"
      - backend:
          service:
            name: "team-meta"
            port:
              name: "http"
        path: "/iceberg/v1"
        pathType: "Prefix"
      - backend:
          service:
            name: "team-web"
            port:
              name: "http"
        path: "/"
        pathType: "Prefix"
