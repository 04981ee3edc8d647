# A production warehouse: data in S3, three meta members, and external PostgreSQL, Redis and OpenSearch.
# auth.oidc is not implemented and is ignored; users sign in with tokens.
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata:
  name: lake
  namespace: analytics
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
        cert-manager.io/cluster-issuer: letsencrypt # creates the TLS Secret
        # Allow large uploads, and long requests such as a query that waits for nodes to start.
        nginx.ingress.kubernetes.io/proxy-body-size: "0"
        nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
  # Dedicated pods for scheduled notebooks, background statements and table maintenance. Without them, web pods run the jobs.
  worker:
    replicasMin: 2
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
  # The operator signs the certificates for TLS between components. To use a cert-manager issuer instead:
  # tls: { issuerRef: { name: internal, kind: ClusterIssuer } }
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
  defaultComputeClusterRef: { name: dashboards }
  deletionPolicy: Retain
