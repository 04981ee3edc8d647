# A production warehouse: encrypted data in S3, three meta members, external PostgreSQL and Redis, and single sign-on.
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
      secretRef: { name: lake-s3 } # keys accessKey and secretKey; or use webIdentity
      encryption: { type: SSE-S3 }
  meta:
    replicas: 3
    size: 20Gi
    pod:
      resources:
        requests: { cpu: 500m, memory: 1Gi }
        limits: { memory: 2Gi }
  gateway:
    replicas: 2
    flight:
      plaintext: false
      tls:
        dnsNames: [sql.example.com]
        service: { type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8] }
    postgres: { external: true } # port 7432 of the same load balancer
  web:
    replicas: 2
    httpRoute: # or ingress
      host: weir.example.com
      parentRefs: [{ name: public, namespace: gateways, sectionName: https }]
  # Dedicated pods for scheduled notebooks, background statements and table maintenance. Without them, web pods run the jobs.
  worker:
    replicasMin: 2
  redis:
    external:
      url: rediss://redis.example.com:6379
      secretRef: { name: lake-redis } # key password
  database:
    external:
      url: jdbc:postgresql://postgres.example.com:5432/weir
      secretRef: { name: lake-postgres } # keys username and password
  # With thousands of dashboards, let the web pods share a search index:
  # search: { external: { url: "https://opensearch.example.com:9200", secretRef: { name: lake-opensearch } } }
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
      adminGroups: [platform]
  mail:
    host: smtp.example.com
    from: weir@example.com
    secretRef: { name: lake-smtp } # keys username and password
  defaultComputeClusterRef: { name: dashboards }
  deletionPolicy: Retain
