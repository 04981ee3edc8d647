{{- include "weir.checkExtraEnv" . }}
apiVersion: v1
kind: Service
metadata:
  name: weir-operator
  namespace: {{ .Release.Namespace }}
  {{ include "weir.metadata" (list $) }}
spec:
  selector: { app.kubernetes.io/name: weir-operator }
  ports:
    - { name: http, protocol: TCP, port: 7400, targetPort: http }
    {{- if .Values.webhook.enabled }}
    - { name: webhook, protocol: TCP, port: 443, targetPort: webhook }
    {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: weir-operator
  namespace: {{ .Release.Namespace }}
  {{ include "weir.metadata" (list $) }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: { app.kubernetes.io/name: weir-operator }
  template:
    metadata:
      labels: {{ include "weir.labels" (list $ .Values.podLabels) }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: weir-operator
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . }}
        {{- end }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{ toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{ toYaml . | nindent 8 }}
      {{- end }}
      {{- with include "weir.affinity" . | fromJson }}
      affinity: {{ toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- $ownPods := dict "labelSelector" (dict "matchLabels" (dict "app.kubernetes.io/name" "weir-operator")) }}
        {{- range . }}
        - {{ hasKey . "labelSelector" | ternary . (merge (deepCopy .) $ownPods) | toJson }}
        {{- end }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- $restricted := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") }}
      securityContext: {{ mergeOverwrite $restricted (.Values.podSecurityContext | default dict) | toYaml | nindent 8 }}
      containers:
        - name: operator
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}{{ with include "weir.digest" (list $ .Values.image) }}@{{ . }}{{ end }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env:
            - { name: WEIR_IMAGE_REPOSITORY, value: {{ .Values.dataPlane.repository | quote }} }
            - { name: WEIR_IMAGE_TAG, value: {{ .Values.dataPlane.tag | default .Chart.AppVersion | quote }} }
            {{- with include "weir.digest" (list $ .Values.dataPlane) }}
            - { name: WEIR_IMAGE_DIGEST, value: {{ . | quote }} }
            {{- end }}
            {{- with .Values.dataPlane.pullSecrets }}
            - { name: WEIR_IMAGE_PULL_SECRETS, value: {{ join "," . | quote }} }
            {{- end }}
            {{- with .Values.managed.minioImage }}
            - { name: WEIR_MINIO_IMAGE, value: {{ . | quote }} }
            {{- end }}
            {{- with .Values.managed.postgresImage }}
            - { name: WEIR_POSTGRES_IMAGE, value: {{ . | quote }} }
            {{- end }}
            {{- with .Values.managed.redisImage }}
            - { name: WEIR_REDIS_IMAGE, value: {{ . | quote }} }
            {{- end }}
            {{- with .Values.managed.openSearchImage }}
            - { name: WEIR_OPENSEARCH_IMAGE, value: {{ . | quote }} }
            {{- end }}
            {{- with .Values.managed.trinoImage }}
            - { name: WEIR_TRINO_IMAGE, value: {{ . | quote }} }
            {{- end }}
            {{- with .Values.npmRegistry }}
            - { name: WEIR_NPM_REGISTRY, value: {{ . | quote }} }
            {{- end }}
            - { name: WEIR_WATCHED_NAMESPACES, value: {{ join "," (sortAlpha .Values.watchedNamespaces) | quote }} }
            {{- if .Values.webhook.enabled }}
            - { name: WEIR_WEBHOOK_PORT, value: "7443" }
            {{- end }}
            - name: WEIR_NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: WEIR_POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            {{- range .Values.extraEnv }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - { name: http, containerPort: 7400 }
            {{- if .Values.webhook.enabled }}
            - { name: webhook, containerPort: 7443 }
            {{- end }}
          startupProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 1
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
          resources: {{ toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
