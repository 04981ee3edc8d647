select distinct on (customer_id) customer_id, name, city, updated_at
from {{ ref('raw_customers') }}
where updated_at::date <= date '{{ var("as_of") }}'
order by customer_id, updated_at desc
