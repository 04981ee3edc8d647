{{- /* `helm upgrade --reuse-values` omits the defaults of values that the installed version lacks, so templates must
       tolerate their absence. */ -}}

{{- /* Takes the root context and further label maps, of which later ones take precedence. Selectors use the name label
       alone, because the selector of a Deployment cannot change. */ -}}
{{- define "weir.labels" -}}
{{- $labels := dict }}
{{- range prepend (rest .) (first .).Values.commonLabels }}
{{- range $key, $value := . }}
{{- $_ := set $labels $key $value }}
{{- end }}
{{- end }}
{{- $name := "app.kubernetes.io/name" }}
{{- if ne (dig $name "weir-operator" $labels) "weir-operator" }}
{{- fail (printf "The label %s selects the operator's pods and cannot be changed. Remove it from the values." $name) }}
{{- end }}
{{- set $labels $name "weir-operator" | toJson }}
{{- end }}

{{- /* The labels and annotations of an object, indented for its metadata. Takes the arguments of weir.labels. */ -}}
{{- define "weir.metadata" -}}
labels: {{ include "weir.labels" . }}
{{- with (first .).Values.commonAnnotations }}
  annotations: {{ toJson . }}
{{- end }}
{{- end }}

{{- /* Takes the root context and the labels of a monitoring object. A name label among them is overridden instead of
       rejected, because released charts accept it. */ -}}
{{- define "weir.monitoringMetadata" -}}
{{- include "weir.metadata" (list (first .) (omit (last . | default dict) "app.kubernetes.io/name")) }}
{{- end }}

{{- /* The value affinity. Several replicas prefer different zones and nodes, unless it has a podAntiAffinity. */ -}}
{{- define "weir.affinity" -}}
{{- $affinity := deepCopy (.Values.affinity | default dict) }}
{{- if and (gt (int .Values.replicas) 1) (not (hasKey $affinity "podAntiAffinity")) }}
{{- $selector := dict "matchLabels" (dict "app.kubernetes.io/name" "weir-operator") }}
{{- $terms := list }}
{{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
{{- $terms = append $terms (dict "weight" 100 "podAffinityTerm" (dict "topologyKey" . "labelSelector" $selector)) }}
{{- end }}
{{- $_ := set $affinity "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" $terms) }}
{{- end }}
{{- toJson $affinity }}
{{- end }}

{{- /* The digest of an image, or nothing. Takes the root context and the image's values. A released chart has the digests
       of its images in a file, by repository: as default values, they would override a user's tag or repository. */ -}}
{{- define "weir.digest" -}}
{{- $image := last . }}
{{- if $image.digest }}
{{- $image.digest }}
{{- else if not $image.tag }}
{{- get ((first .).Files.Get "files/digests.yaml" | fromYaml) $image.repository }}
{{- end }}
{{- end }}

{{- /* Rejects entries of extraEnv that contradict other values. */ -}}
{{- define "weir.checkExtraEnv" -}}
{{- $values := dict
  "WEIR_IMAGE_REPOSITORY" "dataPlane.repository"
  "WEIR_IMAGE_TAG" "dataPlane.tag"
  "WEIR_IMAGE_DIGEST" "dataPlane.digest"
  "WEIR_IMAGE_PULL_SECRETS" "dataPlane.pullSecrets"
  "WEIR_MINIO_IMAGE" "managed.minioImage"
  "WEIR_POSTGRES_IMAGE" "managed.postgresImage"
  "WEIR_REDIS_IMAGE" "managed.redisImage"
  "WEIR_OPENSEARCH_IMAGE" "managed.openSearchImage"
  "WEIR_TRINO_IMAGE" "managed.trinoImage"
  "WEIR_NPM_REGISTRY" "npmRegistry"
  "WEIR_WATCHED_NAMESPACES" "watchedNamespaces"
  "WEIR_WEBHOOK_PORT" "webhook.enabled"
  "WEIR_NAMESPACE" "the release's namespace"
  "WEIR_POD" "the pod's name" }}
{{- range .Values.extraEnv }}
{{- if hasKey $values .name }}
{{- fail (printf "The chart sets %s from %s. Remove it from extraEnv." .name (get $values .name)) }}
{{- end }}
{{- if and (eq .name "WEIR_LEADER_ELECTION") (eq (toString .value) "false") (gt (int $.Values.replicas) 1) }}
{{- fail "Without leader election, every replica would reconcile. Set replicas to 1, or remove WEIR_LEADER_ELECTION from extraEnv." }}
{{- end }}
{{- end }}
{{- end }}
