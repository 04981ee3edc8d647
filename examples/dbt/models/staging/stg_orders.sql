select distinct on (order_id) order_id, customer_id, ordered_on, status, amount, updated_at
from {{ ref('raw_orders') }}
where updated_at::date <= date '{{ var("as_of") }}'
order by order_id, updated_at desc
