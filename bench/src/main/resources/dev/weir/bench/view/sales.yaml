# SalesDashboards has the equivalent queries for the peers.
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: { name: sales, namespace: default }
spec:
  warehouseRef: { name: local }
  title: Sales
  filters:
    - { name: region, type: Values, targets: [{ table: sales, column: region }] }
  charts:
    - name: total
      type: Table
      sql: SELECT count(*) AS orders, sum(amount) AS revenue FROM sales
    - name: day
      type: Table
      sql: SELECT day, count(*) AS orders, sum(amount) AS revenue FROM sales GROUP BY 1 ORDER BY 1
    - name: category
      type: Table
      sql: SELECT category, count(*) AS orders, sum(amount) AS revenue FROM sales GROUP BY 1 ORDER BY 1
    - name: channel
      type: Table
      sql: SELECT channel, count(*) AS orders, sum(amount) AS revenue FROM sales GROUP BY 1 ORDER BY 1
---
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: { name: details, namespace: default }
spec:
  warehouseRef: { name: local }
  title: Details that no rollup can serve
  filters:
    - { name: region, type: Values, targets: [{ table: sales, column: region }] }
  charts:
    - name: top-customers
      type: Table
      sql: SELECT customer_id, sum(amount) AS revenue FROM sales GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 20
    - name: customers
      type: Table
      sql: SELECT count(DISTINCT customer_id) AS customers FROM sales
    - name: largest
      type: Table
      sql: SELECT id, day, amount FROM sales ORDER BY amount DESC, id LIMIT 20
    - name: key-range
      type: Table
      sql: SELECT count(*) AS orders FROM sales WHERE id BETWEEN 1000 AND 9000
---
apiVersion: weir.dev/v1alpha1
kind: Model
metadata: { name: retail, namespace: default }
spec:
  warehouseRef: { name: local }
  title: Retail
  table: sales
  joins:
    - { name: store, table: stores, keys: [{ field: store_id, column: id }] }
    - { name: product, table: products, keys: [{ field: product_id, column: id }] }
  measures:
    - { name: orders, aggregate: Count }
    - { name: revenue, aggregate: Sum, field: amount }
---
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: { name: retail, namespace: default }
spec:
  warehouseRef: { name: local }
  title: Retail
  filters:
    - { name: state, type: Values, targets: [{ model: retail, column: store.state }] }
  charts:
    - name: total
      type: Table
      structuredQuery:
        model: retail
        measures: [{ measure: orders }, { measure: revenue }]
    - name: day
      type: Table
      structuredQuery:
        model: retail
        dimensions: [{ field: day }]
        measures: [{ measure: orders }, { measure: revenue }]
    - name: brand
      type: Table
      structuredQuery:
        model: retail
        dimensions: [{ field: product.brand }]
        measures: [{ measure: orders }, { measure: revenue }]
    - name: kind
      type: Table
      structuredQuery:
        model: retail
        dimensions: [{ field: store.kind }]
        measures: [{ measure: orders }, { measure: revenue }]
