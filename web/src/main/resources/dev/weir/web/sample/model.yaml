apiVersion: weir.dev/v1alpha1
kind: Model
metadata:
  name: ${name}
spec:
  warehouseRef: { name: local }
  title: Sample sales
  description: Generated sales of an outdoor retailer, with their products and stores. The data is not real.
  visibility: Private
  namespace: ${namespace}
  table: sales
  joins:
    - { name: product, table: products, keys: [{ field: product_id, column: product_id }] }
    - { name: store, table: stores, keys: [{ field: store_id, column: store_id }] }
  fields:
    - { name: sale_date, title: Date }
    - { name: amount, format: { kind: Money, unit: USD } }
    - { name: product.product, title: Product }
    - { name: product.category, title: Category }
    - { name: product.list_price, title: List price, format: { kind: Money, unit: USD } }
    - { name: store.city, title: City }
    - { name: store.country, title: Country }
    - { name: store.region, title: Region }
    - { name: product_id, hidden: true }
    - { name: store_id, hidden: true }
    - { name: product.product_id, hidden: true }
    - { name: store.store_id, hidden: true }
  measures:
    - { name: revenue, title: Revenue, aggregate: Sum, field: amount, format: { kind: Money, unit: USD, decimals: 0 } }
    - { name: sales, title: Sales, aggregate: Count }
    - { name: units, title: Units sold, aggregate: Sum, field: quantity }
    - { name: average_sale, title: Average sale, aggregate: Average, field: amount, format: { kind: Money, unit: USD, decimals: 2 } }
    - name: online_revenue
      title: Online revenue
      aggregate: Sum
      field: amount
      filters: [{ field: channel, operator: In, values: [Online] }]
      format: { kind: Money, unit: USD, decimals: 0 }
    - name: online_share
      title: Online share of revenue
      ratio: { numerator: online_revenue, denominator: revenue }
      format: { kind: Percent }
