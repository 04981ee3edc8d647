models:
  - name: orders
    description: One row per order.
    columns:
      - name: customer_id
        description: The customer who placed the order.
        data_tests:
          - relationships:
              arguments: {to: ref('stg_customers'), field: customer_id}
      - name: status
        description: The order's latest status.
        data_tests:
          - accepted_values:
              arguments: {values: [placed, shipped, returned]}
  - name: daily_revenue
    description: Revenue by order date, without returns.
  - name: customers
    description: One row per customer, with the totals of the orders that were not returned.
    config:
      contract: {enforced: true}
    columns:
      - name: customer_id
        data_type: integer
        constraints: [{type: primary_key}]
      - name: name
        data_type: text
        constraints: [{type: not_null}]
      - name: city
        data_type: text
      - name: orders
        data_type: bigint
      - name: revenue
        data_type: decimal(12, 2)
        description: The sum of the customer's orders, in euros.
  - name: city_revenue
    description: Revenue by the customers' current city.

unit_tests:
  - name: returns_are_not_revenue
    model: customers
    given:
      - input: ref('stg_customers')
        rows:
          - {customer_id: 1, name: Ada, city: Oslo}
      - input: ref('orders')
        rows:
          - {order_id: 1, customer_id: 1, status: shipped, amount: 10}
          - {order_id: 2, customer_id: 1, status: returned, amount: 5}
    expect:
      rows:
        - {customer_id: 1, orders: 1, revenue: 10}
