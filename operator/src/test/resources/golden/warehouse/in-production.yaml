# Every data store is external or replicated.
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata:
  name: lake
  namespace: analytics
  uid: 00000000-0000-0000-0000-000000000002
spec:
  profile: Production
  storage:
    s3:
      endpoint: https://s3.eu-central-1.amazonaws.com
      region: eu-central-1
      bucket: example-lake
      prefix: weir
      pathStyle: false
      secretRef: { name: lake-s3 } # keys accessKey and secretKey
  meta:
    replicas: 3
    size: 20Gi
    pod:
      resources:
        requests: { cpu: 500m, memory: 1Gi }
        limits: { memory: 2Gi }
  gateway:
    replicas: 2
  web:
    replicas: 2
    ingress:
      host: weir.example.com
      className: nginx
      tlsSecretRef: { name: weir-tls }
      annotations:
        cert-manager.io/cluster-issuer: letsencrypt
  worker:
    replicasMin: 1
    replicasMax: 6
  redis:
    external:
      url: rediss://redis.analytics:6379
      secretRef: { name: lake-redis }
  database:
    external:
      url: jdbc:postgresql://postgres.analytics:5432/weir
      secretRef: { name: lake-postgres }
  search:
    external:
      url: https://opensearch.analytics:9200
      secretRef: { name: lake-opensearch }
  auth:
    sessionLifetime: 12h
    oidc:
      issuerUrl: https://login.example.com/realms/main
      clientId: weir
      clientSecretRef: { name: weir-oidc, key: clientSecret }
      scopes: [profile, email, groups]
      rolesClaim: groups
  mail:
    host: smtp.example.com
    from: weir@example.com
    secretRef: { name: lake-smtp }
  webhooks:
    secretRefs: [{ name: chat-webhook }]
    allow: [chat.intern.example, 10.1.0.0/16]
  defaultComputeClusterRef: { name: dashboards }
  deletionPolicy: Retain
