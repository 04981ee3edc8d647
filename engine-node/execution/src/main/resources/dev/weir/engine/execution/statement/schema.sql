-- The tables behind the information_schema and pg_catalog views. They have the columns of DuckDB's own catalog functions,
-- but contain only objects that are visible to the caller. The placeholders in braces are the schema that holds these tables
-- and a literal with the JSON of SchemaRows.
CREATE SCHEMA {lists};

CREATE TABLE {lists}.catalog AS SELECT {rows}::JSON AS "rows";

CREATE TABLE {lists}.namespaces AS
  SELECT row_number() OVER () AS oid, name, internal FROM (
    SELECT unnest(json_extract("rows", '$.namespaces')::VARCHAR[]) AS name, false AS internal FROM {lists}.catalog
    UNION ALL VALUES ('information_schema', true), ('pg_catalog', true));

CREATE TABLE {lists}.relations AS
  SELECT 100000 + row_number() OVER (ORDER BY n.oid, r.name) AS oid, n.oid AS schema_oid, r.*,
    list_transform(list_filter(r.columns, lambda c: c."key"), lambda c: c.name) AS "key"
  FROM (SELECT unnest(json_extract("rows", '$.relations')::STRUCT(namespace VARCHAR, name VARCHAR, "comment" VARCHAR,
      query VARCHAR, columns STRUCT(name VARCHAR, type VARCHAR, required BOOLEAN, "key" BOOLEAN, "comment" VARCHAR,
        "default" VARCHAR)[])[]) AS r
    FROM {lists}.catalog) JOIN {lists}.namespaces n ON n.name = r.namespace
  ORDER BY 1;

DROP TABLE {lists}.catalog;

-- One row per type. Only one of its names has the ID, from which the views of pg_catalog derive PostgreSQL's OID.
CREATE TABLE {lists}.duckdb_types AS
  SELECT DISTINCT ON (logical_type) * REPLACE ('weir' AS database_name, 'pg_catalog' AS schema_name,
    (SELECT oid FROM {lists}.namespaces WHERE name = 'pg_catalog') AS schema_oid)
  FROM duckdb_types() WHERE internal ORDER BY logical_type, type_oid IS NULL, type_name;

CREATE VIEW {lists}.duckdb_databases AS
  (FROM duckdb_databases() WHERE false) UNION ALL BY NAME SELECT 'weir' AS database_name, 1 AS database_oid;

CREATE VIEW {lists}.duckdb_schemas AS
  (FROM duckdb_schemas() WHERE false) UNION ALL BY NAME
  SELECT 'weir' AS database_name, 1 AS database_oid, oid, name AS schema_name, internal FROM {lists}.namespaces;

CREATE VIEW {lists}.duckdb_tables AS
  (FROM duckdb_tables() WHERE false) UNION ALL BY NAME
  SELECT 'weir' AS database_name, 1 AS database_oid, namespace AS schema_name, schema_oid, name AS table_name, oid AS table_oid,
    "comment", false AS internal, false AS "temporary", len("key") > 0 AS has_primary_key, -1 AS estimated_size,
    len(columns) AS column_count, 0 AS index_count, 0 AS check_constraint_count
  FROM {lists}.relations WHERE query IS NULL;

CREATE VIEW {lists}.duckdb_views AS
  (FROM duckdb_views() WHERE false) UNION ALL BY NAME
  SELECT 'weir' AS database_name, 1 AS database_oid, namespace AS schema_name, schema_oid, name AS view_name, oid AS view_oid,
    "comment", false AS internal, false AS "temporary", len(columns) AS column_count, query AS "sql"
  FROM {lists}.relations WHERE query IS NOT NULL;

CREATE TABLE {lists}.duckdb_columns AS
  (FROM duckdb_columns() WHERE false) UNION ALL BY NAME
  SELECT 'weir' AS database_name, 1 AS database_oid, namespace AS schema_name, r.schema_oid, table_name, table_oid,
    c.name AS column_name, column_index, c."comment" AS "comment", false AS internal, NOT c.required AS is_nullable, c.type AS data_type,
    coalesce(t.type_oid, 0) AS data_type_id,
    CASE c.type WHEN 'INTEGER' THEN 32 WHEN 'BIGINT' THEN 64 WHEN 'FLOAT' THEN 24 WHEN 'DOUBLE' THEN 53
      ELSE regexp_extract(c.type, '^DECIMAL\((\d+),', 1).nullif('')::INTEGER END AS numeric_precision,
    CASE WHEN c.type IN ('INTEGER', 'BIGINT', 'FLOAT', 'DOUBLE') THEN 2 WHEN c.type LIKE 'DECIMAL%' THEN 10 END
      AS numeric_precision_radix,
    CASE WHEN c.type IN ('INTEGER', 'BIGINT', 'FLOAT', 'DOUBLE') THEN 0
      ELSE regexp_extract(c.type, '^DECIMAL\(\d+,\s*(\d+)\)$', 1).nullif('')::INTEGER END AS numeric_scale,
    false AS is_generated, c."default" AS column_default
  FROM (SELECT namespace, schema_oid, name AS table_name, oid AS table_oid, unnest(columns) AS c,
      generate_subscripts(columns, 1) AS column_index FROM {lists}.relations) r
    LEFT JOIN {lists}.duckdb_types t ON t.logical_type = regexp_replace(c.type, '\(.*', '') AND c.type NOT LIKE '%]'
  ORDER BY table_oid, column_index;

CREATE VIEW {lists}.duckdb_constraints AS
  (FROM duckdb_constraints() WHERE false) UNION ALL BY NAME
  SELECT 'weir' AS database_name, 1 AS database_oid, namespace AS schema_name, schema_oid, name AS table_name, oid AS table_oid,
    0 AS constraint_index, 'PRIMARY KEY' AS constraint_type, 'PRIMARY KEY(' || array_to_string("key", ', ') || ')' AS constraint_text,
    list_transform("key", lambda k: list_position(list_transform(columns, lambda c: c.name), k) - 1) AS constraint_column_indexes,
    "key" AS constraint_column_names, name || '_pkey' AS constraint_name
  FROM {lists}.relations WHERE len("key") > 0;

CREATE VIEW {lists}.duckdb_indexes AS FROM duckdb_indexes() WHERE false;
CREATE VIEW {lists}.duckdb_sequences AS FROM duckdb_sequences() WHERE false;
CREATE VIEW {lists}.duckdb_functions AS FROM duckdb_functions() WHERE false;
