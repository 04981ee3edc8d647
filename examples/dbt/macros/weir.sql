{# Overrides the macros of dbt-postgres that assume PostgreSQL's behavior. Copy this file into your own project. #}

{# Weir's views refer to tables by name, so they work again as soon as a dropped seed is recreated. CASCADE would drop them. #}
{% macro postgres__drop_table(relation) -%}
  drop table if exists {{ relation }}
{%- endmacro %}

{# dbt's version ends in DROP COLUMN ... CASCADE, which Weir refuses. #}
{% macro postgres__alter_column_type(relation, column_name, new_column_type) -%}
  {%- set old = adapter.quote(column_name) -%}
  {%- set new = adapter.quote(column_name ~ '__dbt_alter') -%}
  {% call statement('alter_column_type') %}
    alter table {{ relation }} add column {{ new }} {{ new_column_type }};
    update {{ relation }} set {{ new }} = {{ old }};
    alter table {{ relation }} drop column {{ old }};
    alter table {{ relation }} rename column {{ new }} to {{ old }}
  {% endcall %}
{%- endmacro %}

{# FLOAT has 64 bits in PostgreSQL and 32 in DuckDB. #}
{% macro postgres__type_float() -%}
  double precision
{%- endmacro %}

{# dbt-postgres counts weeks with /, which is not an integer division in DuckDB. Weeks start on Sunday. #}
{% macro postgres__datediff(first_date, second_date, datepart) -%}
  {%- if datepart == 'week' -%}
    (date_diff('day', date_trunc('week', ({{ first_date }})::date + 1), date_trunc('week', ({{ second_date }})::date + 1)) // 7)
  {%- else -%}
    {{ dbt.postgres__datediff(first_date, second_date, datepart) }}
  {%- endif -%}
{%- endmacro %}

{# Rows per INSERT of a seed. With dbt's 10,000, rows of about 100 bytes exceed Weir's limit of 1 MiB per statement. #}
{% macro postgres__get_batch_size() -%}
  {{ return(1000) }}
{%- endmacro %}
