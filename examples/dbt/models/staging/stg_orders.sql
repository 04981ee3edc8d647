select order_id, customer_id, ordered_on, status, amount, updated_at
from {{ ref('raw_orders') }}
where updated_at::date <= date '{{ var("as_of") }}'
qualify row_number() over (partition by order_id order by updated_at desc) = 1
