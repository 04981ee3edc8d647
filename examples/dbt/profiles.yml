weir:
  target: local
  outputs:
    local:
      type: postgres
      host: "{{ env_var('PGHOST', '127.0.0.1') }}"
      port: "{{ env_var('PGPORT', '7432') | as_number }}"
      dbname: postgres # Selects PostgreSQL's dialect.
      user: dbt # Any name: the token identifies the user.
      password: "{{ env_var('DBT_ENV_SECRET_WEIR_TOKEN') }}"
      schema: bike_shop
      threads: 4
