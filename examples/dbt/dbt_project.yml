name: bike_shop
version: "1.0.0"
profile: weir

flags:
  send_anonymous_usage_stats: false

vars:
  # The staging models hide later rows, so that a build with a later date has new data to process.
  as_of: "2026-03-31"

seeds:
  bike_shop:
    raw_orders:
      +column_types:
        amount: decimal(10, 2)

models:
  bike_shop:
    +persist_docs:
      relation: true
      columns: true
    staging:
      +materialized: view
    marts:
      +materialized: table
