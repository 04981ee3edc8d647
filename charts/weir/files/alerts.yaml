groups:
  - name: weir-operator
    rules:
      - alert: WeirOperatorDown
        expr: absent(up{job="weir-operator"} == 1)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No operator of Weir answers.
          description: >-
            Warehouses go on serving, and nothing is changed, healed or scaled. Look at the pods and what they print:
            kubectl get pods -A -l app.kubernetes.io/name=weir-operator
      - alert: WeirReconcilesFail
        expr: sum by (kind) (increase(weir_operator_errors_total[15m])) > 3
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Resources of kind {{ $labels.kind }} cannot be made true."
          description: >-
            Each is tried again. Condition Ready of the resource says what is wrong and what to do:
            kubectl get {{ $labels.kind }} -A -o wide
      - alert: WeirReconcilesPileUp
        expr: sum by (kind) (weir_operator_queue) > 100
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "More than 100 resources of kind {{ $labels.kind }} wait for the operator."
          description: >-
            Changes take effect late. The operator may lack processor time, or the API server be slow: compare
            weir_operator_reconcile_seconds with its usual values.
      - alert: WeirScheduledRunFails
        expr: max by (kind, resource_namespace, name) (weir_operator_last_run_failed) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The last run of {{ $labels.kind }} {{ $labels.name }} failed."
          description: >-
            The alert ends with the next successful run. The cause is in status.lastError:
            kubectl -n {{ $labels.resource_namespace }} describe {{ $labels.kind }}.weir.dev {{ $labels.name }}
  - name: weir-queries
    rules:
      - alert: WeirQueriesHaveNoNode
        expr: sum by (namespace, warehouse, cluster) (weir_cluster_queries_held) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Queries of ComputeCluster {{ $labels.cluster }} wait for a node, and none comes."
          description: >-
            It is suspended, its pods cannot be scheduled, or they do not become ready:
            kubectl -n {{ $labels.namespace }} describe computecluster {{ $labels.cluster }}
      - alert: WeirQueriesQueue
        expr: sum by (namespace, warehouse, cluster) (weir_cluster_queries_queued) > 10
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Queries have been waiting for ComputeCluster {{ $labels.cluster }} for ten minutes."
          description: >-
            Give it more nodes: raise autoscaling.max, or
            kubectl -n {{ $labels.namespace }} scale computecluster {{ $labels.cluster }} --replicas=N
      - alert: WeirQueriesFail
        expr: >-
          sum by (namespace, warehouse) (rate(weir_queries_total{state="failed"}[10m]))
          / sum by (namespace, warehouse) (rate(weir_queries_total[10m])) > 0.2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "More than a fifth of the queries of Warehouse {{ $labels.warehouse }} fail."
          description: >-
            The errors are in the history of queries: page Activity of the web app.
