models:
  - name: stg_customers
    description: The latest version of each customer.
    columns:
      - name: customer_id
        description: The customer's number.
        data_tests: [unique, not_null]
  - name: stg_orders
    description: The latest version of each order.
