{{- /* The validating admission webhook. The operator sets caBundle and the path at run time; they are omitted here so
       that an upgrade does not reset them. */ -}}
{{- if .Values.webhook.enabled }}
{{- $clusterRole := printf "weir-operator-webhook-%s" .Release.Namespace }}
{{- $configuration := printf "weir-operator-%s" .Release.Namespace }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: weir-operator-webhook
  namespace: {{ .Release.Namespace }}
  {{ include "weir.metadata" (list $) }}
rules:
  - { apiGroups: [""], resources: [secrets], verbs: [create] }
  - { apiGroups: [""], resources: [secrets], resourceNames: [weir-operator-webhook], verbs: [get, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: weir-operator-webhook
  namespace: {{ .Release.Namespace }}
  {{ include "weir.metadata" (list $) }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: weir-operator-webhook }
subjects:
  - { kind: ServiceAccount, name: weir-operator, namespace: {{ .Release.Namespace }} }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $clusterRole }}
  {{ include "weir.metadata" (list $) }}
rules:
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [{{ $configuration }}]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $clusterRole }}
  {{ include "weir.metadata" (list $) }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $clusterRole }} }
subjects:
  - { kind: ServiceAccount, name: weir-operator, namespace: {{ .Release.Namespace }} }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ $configuration }}
  {{ include "weir.metadata" (list $) }}
webhooks:
  - name: resources.weir.dev
    admissionReviewVersions: [v1]
    clientConfig:
      service: { name: weir-operator, namespace: {{ .Release.Namespace }}, port: 443 }
    failurePolicy: Ignore
    matchPolicy: Equivalent
    sideEffects: None
    timeoutSeconds: 5
    {{- with .Values.watchedNamespaces }}
    namespaceSelector:
      matchExpressions:
        - { key: kubernetes.io/metadata.name, operator: In, values: {{ sortAlpha . | toJson }} }
    {{- end }}
    rules:
      - apiGroups: [weir.dev]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [warehouses, computeclusters, connections, tables, streams, serviceusers, warehouseroles, models, dashboards, notebooks, reports, backups]
        scope: Namespaced
    matchConditions:
      # Skip metadata-only updates and resources that are being deleted.
      - name: other-specification
        expression: "!has(object.metadata.deletionTimestamp) && (oldObject == null || object.spec != oldObject.spec)"
{{- end }}
