# Whether to install the CRDs. They are updated on upgrade and kept on uninstall. If false, install the CRDs of the chart's
# version yourself.
crds:
  install: true

# The number of operator pods. One is elected leader and reconciles. Several pods prefer different zones and nodes.
replicas: 1

# With more than one replica, lets a node drain evict only one operator pod at a time.
podDisruptionBudget:
  enabled: true

# Labels and annotations of every object of the chart. The labels are also added to the operator's pods, but never to a
# selector. For the pods of a Warehouse, use its spec.podTemplate.
commonLabels: {}
commonAnnotations: {}

# The operator image. A digest takes precedence over the tag. A released chart pins both images to the digests in its
# files/digests.yaml, unless you set a tag, a digest or another repository.
image:
  repository: weir-operator
  tag: "" # defaults to the chart's appVersion
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: [] # names of Secrets in the release's namespace

# The data plane image, which all components run. With a digest, the tag is only the version that Warehouses report. A
# Warehouse that sets spec.image.repository or spec.image.tag does not use the digest.
dataPlane:
  repository: weir
  tag: "" # defaults to the chart's appVersion
  digest: ""
  # Names of Secrets in each Warehouse's namespace, for Warehouses without spec.image.pullSecretRefs. Changing them restarts
  # all pods of those Warehouses.
  pullSecrets: []

# The images of the managed object store, database, Redis and OpenSearch, and of Trino. Empty selects the operator's default.
managed:
  minioImage: ""
  postgresImage: ""
  redisImage: ""
  openSearchImage: ""
  trinoImage: "" # a ComputeCluster can override it with spec.trino.image

# The URL of the npm registry for the `npm:` sources of Tables, for example https://registry.example.com/npm/. If empty, such
# sources are not loaded.
npmRegistry: ""

# The namespaces to reconcile, which must exist; empty for all. If set, the operator's only cluster-wide permissions are to
# update its own webhook configuration, and to read Weir's resources and remove their finalizers. It needs the latter because
# a namespace that is being deleted loses its Role before its resources.
watchedNamespaces: []

rbac:
  # Whether to create the ClusterRoles weir-view, weir-edit and weir-admin, which extend Kubernetes' roles view, edit and
  # admin, and weir-team for the members of a team. Only weir-admin and weir-team write resources.
  # With watchedNamespaces, their names end with the release's namespace. "auto" is
  # true unless the chart creates no other ClusterRole, which is the case with watchedNamespaces and without the webhook.
  aggregatedRoles: auto

# The operator's ServiceAccount.
serviceAccount:
  annotations: {}

# The validating admission webhook, which makes kubectl apply (also with --dry-run=server) reject invalid resources. If it
# does not respond in five seconds, the resource is stored and its status reports the problem.
webhook:
  enabled: true

# Resource requests and limits of the operator's pods.
resources:
  requests: { cpu: 100m, memory: 384Mi }
  limits: { memory: 384Mi }

# Scheduling of the operator's pods. The two tolerations evict them from a lost node after five seconds. By default
# Kubernetes waits five minutes, during which nothing is reconciled and no suspended cluster resumes.
nodeSelector: {}
tolerations:
  - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 5 }
  - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5 }
priorityClassName: ""
affinity: {} # a podAntiAffinity replaces the default for several replicas
topologySpreadConstraints: [] # labelSelector defaults to the operator's pods

# Additions to the security context of the operator's pods, for example { runAsUser: 20000 }. By default they run as user
# 10001, or as the user that OpenShift assigns.
podSecurityContext: {}

# Labels and annotations of the operator's pods, for example for a metrics scraper (port 7400, path /metrics).
podLabels: {}
podAnnotations: {}

# Further environment variables of the operator, for example [{ name: WEIR_SCALE_DOWN_SECONDS, value: "300" }].
extraEnv: []

# Further volumes of the operator's pods, and their mounts in its container.
extraVolumes: []
extraVolumeMounts: []

# Monitoring objects. The monitors and rules require the CRDs of the Prometheus operator. Set the labels that your Prometheus
# or Grafana selects by, for example { release: prometheus }.
monitoring:
  # Scrapes the operator.
  serviceMonitor: { enabled: false, interval: 30s, labels: {} }
  # Scrapes the meta, gateway, compute, web and worker pods of every Warehouse.
  podMonitor: { enabled: false, interval: 30s, labels: {} }
  # Alerting rules for these metrics.
  rules: { enabled: false, labels: {} }
  # Grafana dashboards for these metrics, in a ConfigMap that the Grafana sidecar discovers by its label.
  dashboards: { enabled: false, labels: { grafana_dashboard: "1" } }
