# All managed services with non-default sizes, and every pod setting.
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata:
  name: team
  namespace: data
  uid: 00000000-0000-0000-0000-000000000003
spec:
  image:
    repository: mirror.example.com/weir
    tag: "2.0"
    pullSecretRefs: [{ name: mirror }]
  storage:
    managed: { replicas: 4, size: 100Gi, storageClassName: fast }
  database:
    managed: { size: 5Gi, storageClassName: fast }
  redis:
    managed: { size: 1Gi, storageClassName: fast }
  search:
    managed: { size: 2Gi, storageClassName: fast }
  meta:
    replicas: 3
    size: 2Gi
    storageClassName: fast
    pod:
      labels: { team: data }
      annotations: { example.com/note: meta }
      nodeSelector: { disk: ssd }
      tolerations: [{ key: data, operator: Exists, effect: NoSchedule }]
      priorityClassName: high
      resources:
        requests: { cpu: "1", memory: 1Gi }
        limits: { cpu: "2", memory: 2Gi }
  web:
    replicas: 2
    ingress: { host: team.example.com }
  auth:
    adminTokenSecretRef: { name: chosen, key: admin }
  deletionPolicy: Delete
