-- Fails if the incremental totals have drifted from those of the rebuilt table.
select *
from
  (select sum(revenue) as by_day from {{ ref('daily_revenue') }}) as days,
  (select sum(revenue) as by_city from {{ ref('city_revenue') }}) as cities
where by_day is distinct from by_city
