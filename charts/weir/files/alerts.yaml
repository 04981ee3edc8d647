groups:
  - name: weir-operator
    rules:
      - alert: WeirOperatorDown
        expr: absent(up{job="weir-operator"} == 1)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The Weir operator is down.
          description: >-
            Warehouses keep serving, but are not updated, repaired or scaled. Check the operator's pods and their logs:
            kubectl get pods -A -l app.kubernetes.io/name=weir-operator
      - alert: WeirReconcilesFail
        expr: sum by (kind) (increase(weir_operator_errors_total[15m])) > 3
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Reconciliation of {{ $labels.kind }} resources is failing."
          description: >-
            The operator keeps retrying. The Ready condition of each resource gives the cause and the remedy:
            kubectl get {{ $labels.kind }} -A -o wide
      - alert: WeirReconcilesPileUp
        expr: sum by (kind) (weir_operator_queue) > 100
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "More than 100 {{ $labels.kind }} resources are waiting for reconciliation."
          description: >-
            Changes are delayed. The operator may be short of CPU, or the API server may be slow. Compare
            weir_operator_reconcile_seconds with its usual values.
      - alert: WeirScheduledRunFails
        expr: max by (kind, resource_namespace, name) (weir_operator_last_run_failed) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The last run of {{ $labels.kind }} {{ $labels.name }} failed."
          description: >-
            The alert resolves with the next successful run. The cause is in status.lastError:
            kubectl -n {{ $labels.resource_namespace }} describe {{ $labels.kind }}.weir.dev {{ $labels.name }}
  - name: weir-queries
    rules:
      - alert: WeirQueriesHaveNoNode
        expr: sum by (namespace, warehouse, cluster) (weir_cluster_queries_held) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "ComputeCluster {{ $labels.cluster }} has waiting queries but no ready node."
          description: >-
            The cluster is suspended, or its pods are unschedulable or not ready. Check its conditions:
            kubectl -n {{ $labels.namespace }} describe computecluster {{ $labels.cluster }}
      - alert: WeirQueriesQueue
        expr: sum by (namespace, warehouse, cluster) (weir_cluster_queries_queued) > 10
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "ComputeCluster {{ $labels.cluster }} has had more than 10 queued queries for ten minutes."
          description: >-
            Add nodes by raising autoscaling.max, or with:
            kubectl -n {{ $labels.namespace }} scale computecluster {{ $labels.cluster }} --replicas=N
      - alert: WeirQueriesFail
        expr: >-
          sum by (namespace, warehouse) (rate(weir_queries_total{state="failed"}[10m]))
          / sum by (namespace, warehouse) (rate(weir_queries_total[10m])) > 0.2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "More than 20% of the queries of Warehouse {{ $labels.warehouse }} are failing."
          description: >-
            Check the errors in the query history, on the Activity page of the web app.
