apiVersion: weir.dev/v1alpha1
kind: Stream
metadata: { name: arrivals, namespace: default }
spec:
  warehouseRef: { name: shop }
  bucket: { prefix: reports/arrivals, glob: "**/*.csv", table: default.arrivals, pollIntervalSeconds: 1 }
