---
apiVersion: "v1"
kind: "Namespace"
metadata:
  name: "weir-system"
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator"
  namespace: "weir-system"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator"
rules:
- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses"
  - "computeclusters"
  - "connections"
  - "tables"
  - "streams"
  - "serviceusers"
  - "warehouseroles"
  - "models"
  - "dashboards"
  - "notebooks"
  - "reports"
  - "backups"
  verbs:
  - "get"
  - "list"
  - "watch"
- apiGroups:
  - "weir.dev"
  resources:
  - "connections"
  - "tables"
  - "streams"
  - "serviceusers"
  - "warehouseroles"
  - "models"
  - "dashboards"
  - "notebooks"
  - "reports"
  verbs:
  - "patch"
- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses/status"
  - "computeclusters/status"
  - "connections/status"
  - "tables/status"
  - "streams/status"
  - "serviceusers/status"
  - "warehouseroles/status"
  - "models/status"
  - "dashboards/status"
  - "notebooks/status"
  - "reports/status"
  - "backups/status"
  verbs:
  - "patch"
- apiGroups:
  - "weir.dev"
  resources:
  - "computeclusters/scale"
  verbs:
  - "update"
- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses/finalizers"
  - "computeclusters/finalizers"
  - "backups/finalizers"
  verbs:
  - "update"
- apiGroups:
  - ""
  resources:
  - "configmaps"
  - "secrets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
- apiGroups:
  - ""
  resources:
  - "pods"
  verbs:
  - "get"
  - "list"
  - "patch"
- apiGroups:
  - ""
  resources:
  - "pods/resize"
  verbs:
  - "patch"
- apiGroups:
  - ""
  resources:
  - "persistentvolumeclaims"
  verbs:
  - "get"
  - "list"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "events"
  verbs:
  - "list"
- apiGroups:
  - "autoscaling"
  resources:
  - "horizontalpodautoscalers"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "services"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "apps"
  resources:
  - "deployments"
  - "statefulsets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "batch"
  resources:
  - "jobs"
  verbs:
  - "list"
  - "create"
  - "delete"
- apiGroups:
  - "networking.k8s.io"
  resources:
  - "ingresses"
  - "networkpolicies"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "policy"
  resources:
  - "poddisruptionbudgets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "cert-manager.io"
  resources:
  - "certificates"
  verbs:
  - "get"
  - "create"
  - "patch"
- apiGroups:
  - "gateway.networking.k8s.io"
  resources:
  - "httproutes"
  verbs:
  - "get"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "events.k8s.io"
  resources:
  - "events"
  verbs:
  - "create"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRoleBinding"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator"
roleRef:
  kind: "ClusterRole"
  apiGroup: "rbac.authorization.k8s.io"
  name: "weir-operator"
subjects:
- kind: "ServiceAccount"
  name: "weir-operator"
  namespace: "weir-system"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator-leases"
  namespace: "weir-system"
rules:
- apiGroups:
  - "coordination.k8s.io"
  resources:
  - "leases"
  verbs:
  - "get"
  - "create"
  - "update"
  - "patch"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator-leases"
  namespace: "weir-system"
roleRef:
  kind: "Role"
  apiGroup: "rbac.authorization.k8s.io"
  name: "weir-operator-leases"
subjects:
- kind: "ServiceAccount"
  name: "weir-operator"
  namespace: "weir-system"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator-webhook"
  namespace: "weir-system"
rules:
- apiGroups:
  - ""
  resources:
  - "secrets"
  verbs:
  - "create"
- apiGroups:
  - ""
  resourceNames:
  - "weir-operator-webhook"
  resources:
  - "secrets"
  verbs:
  - "get"
  - "update"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator-webhook"
  namespace: "weir-system"
roleRef:
  kind: "Role"
  apiGroup: "rbac.authorization.k8s.io"
  name: "weir-operator-webhook"
subjects:
- kind: "ServiceAccount"
  name: "weir-operator"
  namespace: "weir-system"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator-webhook-weir-system"
rules:
- apiGroups:
  - "admissionregistration.k8s.io"
  resourceNames:
  - "weir-operator-weir-system"
  resources:
  - "validatingwebhookconfigurations"
  verbs:
  - "get"
  - "patch"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRoleBinding"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator-webhook-weir-system"
roleRef:
  kind: "ClusterRole"
  apiGroup: "rbac.authorization.k8s.io"
  name: "weir-operator-webhook-weir-system"
subjects:
- kind: "ServiceAccount"
  name: "weir-operator"
  namespace: "weir-system"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: "weir-view"
rules:
- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses"
  - "computeclusters"
  - "connections"
  - "tables"
  - "streams"
  - "serviceusers"
  - "models"
  - "dashboards"
  - "notebooks"
  - "backups"
  verbs:
  - "get"
  - "list"
  - "watch"
- apiGroups:
  - "weir.dev"
  resources:
  - "computeclusters/scale"
  verbs:
  - "get"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: "weir-edit"
rules:
- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses"
  - "computeclusters"
  - "connections"
  - "tables"
  - "streams"
  - "serviceusers"
  - "warehouseroles"
  - "models"
  - "dashboards"
  - "notebooks"
  - "reports"
  - "backups"
  verbs:
  - "get"
  - "list"
  - "watch"
- apiGroups:
  - "weir.dev"
  resources:
  - "computeclusters/scale"
  verbs:
  - "get"
  - "update"
  - "patch"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
  name: "weir-admin"
rules:
- apiGroups:
  - "weir.dev"
  resources:
  - "warehouses"
  - "computeclusters"
  - "connections"
  - "tables"
  - "streams"
  - "serviceusers"
  - "warehouseroles"
  - "models"
  - "dashboards"
  - "notebooks"
  - "reports"
  - "backups"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "update"
  - "patch"
  - "delete"
  - "deletecollection"
- apiGroups:
  - "weir.dev"
  resources:
  - "computeclusters/scale"
  verbs:
  - "get"
  - "update"
  - "patch"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-team"
rules:
- apiGroups:
  - "weir.dev"
  resources:
  - "tables"
  - "models"
  - "dashboards"
  - "notebooks"
  - "reports"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "update"
  - "patch"
  - "delete"
  - "deletecollection"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator"
  namespace: "weir-system"
spec:
  ports:
  - name: "http"
    port: 7400
    protocol: "TCP"
    targetPort: "http"
  - name: "webhook"
    port: 443
    protocol: "TCP"
    targetPort: "webhook"
  selector:
    app.kubernetes.io/name: "weir-operator"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator"
  namespace: "weir-system"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "weir-operator"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: "weir-operator"
    spec:
      containers:
      - env:
        - name: "WEIR_IMAGE_REPOSITORY"
          value: "weir"
        - name: "WEIR_IMAGE_TAG"
          value: "dev"
        - name: "WEIR_WATCHED_NAMESPACES"
          value: ""
        - name: "WEIR_WEBHOOK_PORT"
          value: "7443"
        - name: "WEIR_NAMESPACE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.namespace"
        - name: "WEIR_POD"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        image: "weir-operator:dev"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health/live"
            port: "http"
          periodSeconds: 10
          timeoutSeconds: 5
        name: "operator"
        ports:
        - containerPort: 7400
          name: "http"
        - containerPort: 7443
          name: "webhook"
        readinessProbe:
          httpGet:
            path: "/health/ready"
            port: "http"
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: "384Mi"
          requests:
            cpu: "100m"
            memory: "384Mi"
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
            port: "http"
          periodSeconds: 1
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "weir-operator"
      terminationGracePeriodSeconds: 30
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
---
apiVersion: "admissionregistration.k8s.io/v1"
kind: "ValidatingWebhookConfiguration"
metadata:
  labels:
    app.kubernetes.io/name: "weir-operator"
  name: "weir-operator-weir-system"
webhooks:
- admissionReviewVersions:
  - "v1"
  clientConfig:
    service:
      name: "weir-operator"
      namespace: "weir-system"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "!has(object.metadata.deletionTimestamp) && (oldObject == null ||\
      \ object.spec != oldObject.spec)"
    name: "other-specification"
  matchPolicy: "Equivalent"
  name: "resources.weir.dev"
  rules:
  - apiGroups:
    - "weir.dev"
    apiVersions:
    - "v1alpha1"
    operations:
    - "CREATE"
    - "UPDATE"
    resources:
    - "warehouses"
    - "computeclusters"
    - "connections"
    - "tables"
    - "streams"
    - "serviceusers"
    - "warehouseroles"
    - "models"
    - "dashboards"
    - "notebooks"
    - "reports"
    - "backups"
    scope: "Namespaced"
  sideEffects: "None"
  timeoutSeconds: 5
