apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata:
  name: live
  namespace: default
spec:
  warehouseRef: { name: local }
  title: Live orders
  description: Generated orders, streamed into a table and aggregated by a dynamic table.
  namespace: live
  refresh: { everySeconds: 2 }
  charts:
    - name: orders
      title: Orders
      type: BigNumber
      sql: SELECT sum(orders) AS orders FROM sales
      encoding: { value: orders }
      format: { kind: Number, decimals: 0 }
    - name: revenue
      title: Revenue
      type: BigNumber
      sql: SELECT sum(revenue) AS revenue FROM sales
      encoding: { value: revenue }
      format: { kind: Money, unit: USD, decimals: 0 }
    - name: open
      title: Not yet shipped
      type: BigNumber
      sql: SELECT sum(orders) AS orders FROM sales WHERE status <> 'shipped'
      encoding: { value: orders }
      format: { kind: Number, decimals: 0 }
    - name: recent
      title: Orders by region
      subtitle: per five seconds, in the last three minutes
      type: TimeSeries
      sql: |
        SELECT period, region, sum(orders) AS orders
        FROM sales
        -- The latest period is incomplete.
        WHERE period < (SELECT max(period) FROM sales)
          AND period >= (SELECT max(period) FROM sales) - INTERVAL 3 MINUTE
        GROUP BY ALL
        ORDER BY period, region
      encoding: { x: period, "y": [orders], series: region }
      format: { kind: Number, decimals: 0 }
    - name: regions
      title: Revenue by region
      type: Bar
      sql: SELECT region, sum(revenue) AS revenue FROM sales GROUP BY region ORDER BY revenue DESC
      encoding: { x: region, "y": [revenue] }
      format: { kind: Money, unit: USD, decimals: 0 }
      horizontal: true
  layout:
    - { chart: orders, x: 0, "y": 0, w: 4, h: 5 }
    - { chart: revenue, x: 4, "y": 0, w: 4, h: 5 }
    - { chart: open, x: 8, "y": 0, w: 4, h: 5 }
    - { chart: recent, x: 0, "y": 5, w: 8, h: 17 }
    - { chart: regions, x: 8, "y": 5, w: 4, h: 17 }
