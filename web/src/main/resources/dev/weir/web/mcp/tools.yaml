# The tools as clients list them. Arguments are validated against inputSchema, which also supplies their defaults.
# The descriptions are the only documentation that an assistant gets.
- name: search
  title: Search
  description: >-
    Finds tables, views, columns, models, dashboards, charts, notebooks and saved queries by name, description or tag,
    tolerating typos. Without text, lists the most used objects. Pass the name of a hit to the describe tool for its kind.
  annotations: &readOnly { readOnlyHint: true, openWorldHint: false }
  inputSchema:
    type: object
    additionalProperties: false
    properties:
      text: { type: string, maxLength: 200, default: "", description: "A few keywords. If no object matches all of them, the hits of each are returned." }
      limit: { type: integer, minimum: 1, maximum: 50, default: 20, description: Maximum number of hits. }

- name: describe_table
  title: Describe a table
  description: Returns the columns, types, descriptions, primary key and row count of a table, or the columns and SQL of a view.
  annotations: *readOnly
  inputSchema:
    type: object
    additionalProperties: false
    required: [table]
    properties:
      table: &table
        type: string
        minLength: 1
        maxLength: 511
        description: NAMESPACE.TABLE, or TABLE for the namespace "default", without quotes.

- name: describe_model
  title: Describe a model
  description: >-
    Returns the definition, fields and measures of a model. A model is a table with joins, calculated columns and named
    measures; query it with run_structured_query.
  annotations: *readOnly
  inputSchema:
    type: object
    additionalProperties: false
    required: [model]
    properties:
      model: { type: string, minLength: 1, maxLength: 317, description: The name that search returns. }

- name: get_lineage
  title: Get the lineage of a table
  description: >-
    Returns the tables and columns from which a table or view is derived ("from"), those derived from it ("to"), and the
    models, dashboards, notebooks and reports that read them. "complete" is false if the graph continues beyond the result.
  annotations: *readOnly
  inputSchema:
    type: object
    additionalProperties: false
    required: [table]
    properties:
      table: *table
      depth: { type: integer, minimum: 1, maximum: 10, default: 3, description: Maximum distance in each direction. }

- name: run_sql
  title: Run a query
  description: >-
    Runs one read-only SQL statement in DuckDB's dialect: SELECT, EXPLAIN, DESCRIBE or SHOW, such as SHOW ALL TABLES.
    Returns the columns, and the rows as arrays. Decimals and integers beyond 2^53 are strings. If "truncated" is true,
    rows are missing: aggregate or filter in SQL instead of computing an answer from the rows.
  annotations: *readOnly
  inputSchema: &statement
    type: object
    additionalProperties: false
    required: [sql]
    properties:
      sql: { type: string, minLength: 1, description: One statement. }
      limit: &limit { type: integer, minimum: 1, maximum: 10000, default: 100, description: Maximum number of rows to return. }
      namespace: &namespace { type: string, minLength: 1, maxLength: 255, description: Namespace of unqualified table names. Defaults to "default". }
      cluster: &cluster
        type: string
        minLength: 1
        maxLength: 253
        description: Compute cluster, as listed by SHOW CLUSTERS. Omit it unless the user names one. A Trino cluster uses Trino's dialect.

- name: run_structured_query
  title: Run a structured query
  description: >-
    Groups and aggregates a table or model without SQL, as Weir's charts do. Give exactly one of "table" and "model".
    Returns the generated SQL and a result like that of run_sql. With "totals" or "top", the column _grouping has one
    character for each dimension: v for a value, o for the group of all other values, t for a total.
  annotations: *readOnly
  inputSchema:
    type: object
    additionalProperties: false
    required: [query]
    properties:
      # ToolDefinitions inserts the schema of a chart's structuredQuery.
      query: { description: The query. }
      limit: *limit
      namespace: *namespace
      cluster: *cluster

- name: run_write_sql
  title: Run a write
  description: >-
    Runs and commits one SQL statement that changes data, tables or privileges, such as INSERT, UPDATE, DELETE, MERGE or
    CREATE TABLE. There are no transactions or temporary tables. Use run_sql for queries.
  annotations: { readOnlyHint: false, destructiveHint: true, idempotentHint: false, openWorldHint: false }
  inputSchema: *statement

- name: describe_dashboard
  title: Describe a dashboard
  description: Returns the Dashboard resource of a stored dashboard, with its filters, charts and queries.
  annotations: *readOnly
  inputSchema:
    type: object
    additionalProperties: false
    required: [dashboard]
    properties:
      dashboard: &dashboard { type: string, minLength: 1, maxLength: 317, description: Name of a stored dashboard. }

- name: validate_dashboard
  title: Validate a dashboard
  description: |-
    Checks whether the user could save a Dashboard resource, including its queries and the columns that its charts use.
    Stores nothing. If the resource is invalid, the error lists the problems with their fields. Example:

    apiVersion: weir.dev/v1alpha1
    kind: Dashboard
    metadata: {name: example}
    spec:
      warehouseRef: {name: local}
      title: Example
      charts:
        - name: revenue
          type: Bar
          sql: SELECT 'Oslo' AS city, 12 AS revenue
          encoding: {x: city, "y": [revenue]}

    describe_dashboard returns larger examples.
  annotations: *readOnly
  inputSchema:
    type: object
    additionalProperties: false
    required: [resource]
    properties:
      resource: &resource { type: string, minLength: 1, description: A Dashboard resource as YAML or JSON. }

- name: render_dashboard
  title: Render a dashboard
  description: >-
    Renders a dashboard as a PNG image with the user's data. Give either "dashboard" for a stored one, or "resource" to
    preview one without storing it. "notices" lists failed charts and data that the image omits.
  annotations: *readOnly
  inputSchema:
    type: object
    additionalProperties: false
    properties:
      dashboard: *dashboard
      resource: *resource
      chart: { type: string, minLength: 1, maxLength: 255, description: Name of a chart to render alone. }
      filters:
        type: array
        maxItems: 50
        description: Values of the dashboard's filters. The other filters have their defaults.
        items:
          type: object
          additionalProperties: false
          required: [name]
          properties:
            name: { type: string, maxLength: 255, description: Name of the filter. }
            values: { type: array, maxItems: 1000, items: { type: string }, description: "For a Values filter, the values to match." }
            exclude: { type: boolean, description: Whether to match all other values instead. }
            min: { type: string, maxLength: 100, description: "For a Range or DateRange filter, the inclusive lower bound, such as 10 or 2026-01-31." }
            max: { type: string, maxLength: 100, description: The inclusive upper bound. }
