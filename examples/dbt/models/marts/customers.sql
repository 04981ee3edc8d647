select
  c.customer_id,
  c.name,
  c.city,
  count(o.order_id) as orders,
  coalesce(sum(o.amount), 0)::decimal(12, 2) as revenue
from {{ ref('stg_customers') }} as c
left join {{ ref('orders') }} as o on o.customer_id = c.customer_id and o.status <> 'returned'
group by c.customer_id, c.name, c.city
