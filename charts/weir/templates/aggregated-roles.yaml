{{- /* The rules are a copy of dev.weir.operator.install.AggregatedRole; a test compares them. */ -}}
{{- $enabled := dig "aggregatedRoles" "auto" (.Values.rbac | default dict) | toString }}
{{- $hasClusterRoles := or (not .Values.watchedNamespaces) .Values.webhook.enabled }}
{{- if or (eq $enabled "true") (and (eq $enabled "auto") $hasClusterRoles) }}
{{- range $role := list "view" "edit" "admin" "team" }}
{{- $labels := eq $role "team" | ternary (dict) (dict (printf "rbac.authorization.k8s.io/aggregate-to-%s" $role) "true") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- /* A cluster can have several operators that watch different namespaces. */}}
  name: weir-{{ $role }}{{ if $.Values.watchedNamespaces }}-{{ $.Release.Namespace }}{{ end }}
  {{ include "weir.metadata" (list $ $labels) }}
rules:
{{ $.Files.Get (printf "files/%s-rules.yaml" $role) | indent 2 }}
{{- end }}
{{- end }}
