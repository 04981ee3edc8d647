{{ config(materialized='view') }}

select city, sum(revenue) as revenue
from {{ ref('customers') }}
group by city
