{{ config(materialized='incremental', incremental_strategy='delete+insert', unique_key='ordered_on') }}

select
  ordered_on,
  coalesce(sum(amount) filter (where status <> 'returned'), 0) as revenue,
  max(updated_at) as updated_at
from {{ ref('orders') }}
group by ordered_on
{% if is_incremental() %}
having max(updated_at) > (select coalesce(max(updated_at), timestamp '1970-01-01') from {{ this }})
{% endif %}
