apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata: {name: big}
spec:
  warehouseRef: {name: weir}
  engine: Trino
  trino: {image: "TRINO_IMAGE"}
  # A new cluster would otherwise start once before it is idle.
  suspend: true
  autoscaling: {min: 0, activeMin: 2, max: 2}
  cache: {size: 1Gi}
  node: {resources: {requests: {cpu: 200m, memory: 1280Mi}, limits: {memory: 1280Mi}}}
  podTemplate:
    spec:
      # A user that the image does not know, as on OpenShift.
      securityContext: {runAsUser: 1000650000}
      containers:
        - name: main
          # Saves CPU time on a small machine.
          env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ActiveProcessorCount=1"}]
  # Schedules the tiny files of the test like splits of a full size.
  trinoProperties:
    iceberg.minimum-assigned-split-weight: "1"
    query.schedule-split-batch-size: "8"
    query.min-schedule-split-batch-size: "8"
