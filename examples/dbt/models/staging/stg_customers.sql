select customer_id, name, city, updated_at
from {{ ref('raw_customers') }}
where updated_at::date <= date '{{ var("as_of") }}'
qualify row_number() over (partition by customer_id order by updated_at desc) = 1
