apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata:
  name: ${name}
spec:
  warehouseRef: { name: local }
  title: Sample sales (generated data)
  description: Two years of an outdoor retailer's sales. The data is generated, not real. Click a bar to filter the other charts.
  visibility: Private
  namespace: ${namespace}
  filters:
    - { name: date, title: Date, type: DateRange, targets: [{ table: sales, column: sale_date }] }
    - { name: region, title: Region, type: Values, targets: [{ table: stores, column: region }] }
    - { name: category, title: Category, type: Values, targets: [{ table: products, column: category }] }
    - { name: channel, title: Channel, type: Values, targets: [{ table: sales, column: channel }] }
  charts:
    - name: revenue
      title: Revenue
      type: BigNumber
      encoding: { value: revenue }
      structuredQuery:
        model: ${model}
        measures: [{ measure: revenue }]
    - name: sales
      title: Sales
      type: BigNumber
      encoding: { value: sales }
      structuredQuery:
        model: ${model}
        measures: [{ measure: sales }]
    - name: average-sale
      title: Average sale
      type: BigNumber
      encoding: { value: average_sale }
      structuredQuery:
        model: ${model}
        measures: [{ measure: average_sale }]
    - name: online-share
      title: Online share of revenue
      type: BigNumber
      encoding: { value: online_share }
      structuredQuery:
        model: ${model}
        measures: [{ measure: online_share }]
    - name: months
      title: Revenue by month and channel
      type: Bar
      stacked: true
      encoding: { x: month, "y": [revenue], series: channel }
      structuredQuery:
        model: ${model}
        dimensions: [{ field: sale_date, name: month, grain: Month }, { field: channel }]
        measures: [{ measure: revenue }]
    - name: categories
      title: Revenue by category
      type: Bar
      horizontal: true
      encoding: { x: product.category, "y": [revenue] }
      structuredQuery:
        model: ${model}
        dimensions: [{ field: product.category }]
        measures: [{ measure: revenue }]
        sort: [{ by: revenue, descending: true }]
    - name: countries
      title: Revenue by country
      type: RegionMap
      encoding: { x: store.country, value: revenue }
      display: { map: World }
      structuredQuery:
        model: ${model}
        dimensions: [{ field: store.country }]
        measures: [{ measure: revenue }]
    - name: products
      title: Top eight products
      type: Table
      structuredQuery:
        model: ${model}
        dimensions: [{ field: product.product }, { field: product.category }]
        measures: [{ measure: units }, { measure: revenue }]
        sort: [{ by: revenue, descending: true }]
        limit: 8
  layout:
    - { chart: revenue, x: 0, "y": 0, w: 3, h: 5 }
    - { chart: sales, x: 3, "y": 0, w: 3, h: 5 }
    - { chart: average-sale, x: 6, "y": 0, w: 3, h: 5 }
    - { chart: online-share, x: 9, "y": 0, w: 3, h: 5 }
    - { chart: months, x: 0, "y": 5, w: 8, h: 16 }
    - { chart: categories, x: 8, "y": 5, w: 4, h: 16 }
    - { chart: countries, x: 0, "y": 21, w: 6, h: 16 }
    - { chart: products, x: 6, "y": 21, w: 6, h: 16 }
