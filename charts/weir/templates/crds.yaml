{{- /* The CRDs are templates, because Helm never upgrades the `crds` directory. They are kept on uninstall, because
       deleting a CRD deletes every resource of its kind. */ -}}
{{- if .Values.crds.install }}
{{- $kept := "metadata:\n  annotations:\n    helm.sh/resource-policy: keep" }}
{{- range $path, $text := .Files.Glob "files/crds/*.yaml" }}
---
{{ regexReplaceAllLiteral "(?m)^metadata:$" (toString $text) $kept }}
{{- end }}
{{- end }}
