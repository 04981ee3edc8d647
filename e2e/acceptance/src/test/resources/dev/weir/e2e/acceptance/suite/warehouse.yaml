apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata: { name: shop, namespace: default }
spec:
  profile: Development
  defaultComputeClusterRef: { name: default }
  redis: { managed: { size: 1Gi } }
  storage: { managed: {}, credentialVending: {} }
  cache: { backend: Redis }
  # The pods end before their optimizing compiler has repaid its CPU time. The run on the archive verifies the bytecode.
  podTemplate:
    spec:
      containers:
        - name: main
          env: [{ name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote" }]
  worker: { replicasMin: 1, replicasMax: 1 }
---
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata: { name: default, namespace: default }
spec:
  warehouseRef: { name: shop }
  replicas: 1
  cache: { size: 2Gi }
  node: { resources: { requests: { cpu: 200m, memory: 2Gi }, limits: { memory: 2Gi } } }
