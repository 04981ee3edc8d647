-- The rows of the system relations, derived from the tables of CatalogTables. A view has the name of its relation and only the
-- columns that have meaningful values; relations.txt supplies the other columns and all types. Role 10 owns every object.
CREATE SCHEMA catalog_rows;

-- pg_catalog
CREATE VIEW catalog_rows.pg_database AS
  SELECT 5 AS oid, java('database') AS datname, 10 AS datdba, 6 AS encoding, 'c' AS datlocprovider, true AS datallowconn,
    -1 AS datconnlimit, 1663 AS dattablespace, 'C' AS datcollate, 'C' AS datctype;

CREATE VIEW catalog_rows.pg_tablespace AS SELECT 1663 AS oid, 'pg_default' AS spcname, 10 AS spcowner;

CREATE VIEW catalog_rows.pg_am AS FROM (VALUES (2, 'heap', 't'), (403, 'btree', 'i')) AS methods(oid, amname, amtype);

CREATE VIEW catalog_rows.pg_collation AS
  SELECT *, 11 AS collnamespace, 10 AS collowner, true AS collisdeterministic, -1 AS collencoding
  FROM (VALUES (100, 'default', 'd'), (950, 'C', 'c')) AS collations(oid, collname, collprovider);

CREATE VIEW catalog_rows.pg_roles AS
  SELECT *, true AS rolinherit, rolsuper AS rolcreaterole, false AS rolcreatedb, false AS rolreplication, -1 AS rolconnlimit,
    '********' AS rolpassword, rolsuper AS rolbypassrls
  FROM (
    SELECT 10 AS oid, 'weir' AS rolname, true AS rolsuper, false AS rolcanlogin WHERE java('user') <> 'weir'
    UNION ALL
    SELECT CASE java('user') WHEN 'weir' THEN 10 ELSE 16383 END, java('user'), java('is_admin')::BOOLEAN, true);

CREATE VIEW catalog_rows.pg_user AS
  SELECT rolname AS usename, oid AS usesysid, false AS usecreatedb, rolsuper AS usesuper, false AS userepl,
    rolbypassrls AS usebypassrls, rolpassword AS passwd
  FROM catalog_rows.pg_roles WHERE rolcanlogin;

CREATE VIEW catalog_rows.pg_settings AS
  SELECT entry.key AS name, entry.value AS setting, 'user' AS context, 'string' AS vartype, 'session' AS source,
    false AS pending_restart
  FROM (SELECT unnest(map_entries(java('settings')::JSON::MAP(VARCHAR, VARCHAR))) AS entry);

CREATE VIEW catalog_rows.pg_timezone_names AS FROM pg_timezone_names();

CREATE VIEW weir_built_in_types AS
  SELECT oid, name AS typname, 11 AS typnamespace, 10 AS typowner, length AS typlen, length BETWEEN 1 AND 8 AS typbyval,
    CASE input_oid WHEN 0 THEN 'p' ELSE 'b' END AS typtype,
    true AS typisdefined, ',' AS typdelim, element_oid AS typelem, array_oid AS typarray,
    CASE
      WHEN input_oid = 0 THEN 'P'
      WHEN element_oid <> 0 OR name = 'int2vector' THEN 'A'
      WHEN name = 'bool' THEN 'B'
      WHEN name = 'char' THEN 'Z'
      WHEN name = 'interval' THEN 'T'
      WHEN name IN ('name', 'text', 'bpchar', 'varchar') THEN 'S'
      WHEN name IN ('int2', 'int4', 'int8', 'float4', 'float8', 'numeric', 'oid') THEN 'N'
      WHEN name = 'date' OR name LIKE 'time%' THEN 'D'
      ELSE 'U'
    END AS typcategory,
    input_oid AS typinput, output_oid AS typoutput, receive_oid AS typreceive, send_oid AS typsend,
    CASE length WHEN 1 THEN 'c' WHEN 2 THEN 's' WHEN 8 THEN 'd' ELSE 'i' END AS typalign,
    CASE length WHEN -1 THEN 'x' ELSE 'p' END AS typstorage, -1 AS typtypmod,
    CASE WHEN ltrim(name, '_') IN ('text', 'bpchar', 'varchar') THEN 100 ELSE 0 END AS typcollation
  FROM weir_types;

CREATE VIEW weir_enum_types AS
  SELECT e.* FROM (SELECT unnest(java('enum_types')::JSON::STRUCT(oid INTEGER, namespace INTEGER, name VARCHAR, labels VARCHAR[])[]) AS e);

-- The values of an enum are sent as text, so it has the functions of that type.
CREATE VIEW catalog_rows.pg_type AS
  FROM weir_built_in_types
  UNION ALL
  SELECT t.* REPLACE (e.oid AS oid, e.name AS typname, e.namespace AS typnamespace, 'e' AS typtype, 'E' AS typcategory, 0 AS typarray,
    0 AS typcollation)
  FROM weir_enum_types e, weir_built_in_types t WHERE t.typname = 'text';

CREATE VIEW catalog_rows.pg_enum AS
  SELECT enumtypid::BIGINT + enumsortorder AS oid, *
  FROM (SELECT oid AS enumtypid, generate_subscripts(labels, 1) AS enumsortorder, unnest(labels) AS enumlabel FROM weir_enum_types);

CREATE VIEW catalog_rows.pg_proc AS
  SELECT oid, name AS proname, 11 AS pronamespace, 10 AS proowner, 12 AS prolang, 1 AS procost, 'f' AS prokind,
    true AS proisstrict, volatility AS provolatile, 's' AS proparallel, arguments::UINTEGER[] AS proargtypes,
    len(proargtypes) AS pronargs, result AS prorettype, name AS prosrc
  FROM weir_functions;

CREATE VIEW catalog_rows.pg_language AS SELECT 12 AS oid, 'internal' AS lanname, 10 AS lanowner;

CREATE VIEW catalog_rows.pg_namespace AS SELECT oid, name AS nspname, 10 AS nspowner FROM weir_schemas;

CREATE VIEW catalog_rows.pg_class AS
  SELECT oid, name AS relname, schema_oid AS relnamespace, 10 AS relowner,
    CASE kind WHEN 'r' THEN 2 WHEN 'i' THEN 403 ELSE 0 END AS relam, -1 AS reltuples, has_key AS relhasindex,
    CASE schema_name WHEN 'pg_temp' THEN 't' ELSE 'p' END AS relpersistence, kind AS relkind, column_count AS relnatts,
    true AS relispopulated, CASE kind WHEN 'r' THEN 'd' ELSE 'n' END AS relreplident, check_count AS relchecks,
    -- PostgreSQL implements foreign keys with triggers, so pg_dump and psql look for them only if this is set.
    oid IN (SELECT table_oid FROM weir_relations WHERE constraint_kind = 'FOREIGN_KEY') AS relhastriggers
  FROM weir_relations WHERE kind <> 'k';

CREATE VIEW catalog_rows.pg_attribute AS
  SELECT relation_oid AS attrelid, c.name AS attname, type_oid AS atttypid, -1 AS attstattarget, typlen AS attlen,
    number AS attnum, typelem <> 0 AS attndims, -1 AS attcacheoff, modifier AS atttypmod, typbyval AS attbyval,
    typalign AS attalign, typstorage AS attstorage, required AS attnotnull, default_sql IS NOT NULL AS atthasdef, identity_kind AS attidentity,
    true AS attislocal, typcollation AS attcollation
  FROM weir_columns c JOIN weir_built_in_types t ON t.oid = type_oid;

CREATE VIEW catalog_rows.pg_attrdef AS
  SELECT relation_oid + number AS oid, relation_oid AS adrelid, number AS adnum, default_sql AS adbin
  FROM weir_columns WHERE default_sql IS NOT NULL;

CREATE VIEW catalog_rows.pg_description AS
  SELECT oid AS objoid, 1259 AS classoid, 0 AS objsubid, remark AS description FROM weir_relations WHERE remark IS NOT NULL
  UNION ALL SELECT relation_oid, 1259, number, remark FROM weir_columns WHERE remark IS NOT NULL
  UNION ALL SELECT oid, 2615, 0, remark FROM weir_schemas WHERE remark IS NOT NULL;

-- Indexes and constraints. A primary key or UNIQUE constraint is both, with the same OID.
CREATE VIEW weir_keys AS
  SELECT i.oid, i.schema_oid, i.schema_name, i.name, i.table_oid, t.name AS table_name, i.column_count,
    i.key_numbers::SMALLINT[] AS numbers, i.kind, i.constraint_kind, i.target_oid, i.target_numbers::SMALLINT[] AS target_numbers,
    i.on_update, i.on_delete
  FROM weir_relations i JOIN weir_relations t ON t.oid = i.table_oid WHERE i.kind <> 'S';

-- index_oid is the constraint's own index, or the index that a foreign key refers to.
CREATE VIEW weir_constraints AS
  SELECT k.*, CASE k.kind WHEN 'i' THEN k.oid ELSE coalesce(u.oid, 0) END AS index_oid
  FROM weir_keys k LEFT JOIN (
    SELECT table_oid, list_sort(key_numbers::SMALLINT[]) AS numbers, min(oid) AS oid
    FROM weir_relations WHERE kind = 'i' AND constraint_kind <> 'INDEX' GROUP BY ALL
  ) u ON u.table_oid = k.target_oid AND u.numbers = list_sort(k.target_numbers)
  WHERE k.constraint_kind NOT IN ('INDEX', 'UNIQUE_INDEX');

CREATE MACRO weir_action_code(keywords) AS CASE keywords
  WHEN 'NO ACTION' THEN 'a' WHEN 'RESTRICT' THEN 'r' WHEN 'CASCADE' THEN 'c' WHEN 'SET NULL' THEN 'n' WHEN 'SET DEFAULT' THEN 'd'
  ELSE ' ' END;

CREATE VIEW catalog_rows.pg_index AS
  SELECT oid AS indexrelid, table_oid AS indrelid, column_count AS indnatts, column_count AS indnkeyatts,
    constraint_kind <> 'INDEX' AS indisunique, constraint_kind = 'PRIMARY_KEY' AS indisprimary,
    true AS indimmediate, true AS indisvalid, true AS indisready, true AS indislive, numbers AS indkey,
    list_transform(numbers, lambda number: 0) AS indcollation, indcollation AS indclass, indcollation AS indoption
  FROM weir_keys WHERE kind = 'i';

CREATE VIEW catalog_rows.pg_constraint AS
  SELECT oid, name AS conname, schema_oid AS connamespace, lower(left(constraint_kind, 1)) AS contype,
    contype <> 'f' AS convalidated, table_oid AS conrelid, index_oid AS conindid, target_oid AS confrelid,
    weir_action_code(on_update) AS confupdtype, weir_action_code(on_delete) AS confdeltype,
    CASE contype WHEN 'f' THEN 's' ELSE ' ' END AS confmatchtype, true AS conislocal, contype <> 'c' AS connoinherit,
    numbers AS conkey, target_numbers AS confkey
  FROM weir_constraints;

CREATE VIEW catalog_rows.pg_indexes AS
  SELECT schema_name AS schemaname, table_name AS tablename, name AS indexname, pg$pg_get_indexdef(oid) AS indexdef
  FROM weir_keys WHERE kind = 'i';

CREATE VIEW catalog_rows.pg_tables AS
  SELECT schema_name AS schemaname, name AS tablename, 'weir' AS tableowner, has_key AS hasindexes, false AS hasrules,
    false AS hastriggers, false AS rowsecurity
  FROM weir_relations WHERE kind = 'r';

CREATE VIEW catalog_rows.pg_views AS
  SELECT schema_name AS schemaname, name AS viewname, 'weir' AS viewowner, query AS definition
  FROM weir_relations WHERE kind = 'v';

CREATE VIEW catalog_rows.pg_sequence AS
  SELECT s.oid AS seqrelid, t.oid AS seqtypid, start_value AS seqstart, increment_by AS seqincrement, max_value AS seqmax,
    min_value AS seqmin, 1 AS seqcache, cycles AS seqcycle
  FROM weir_sequences s JOIN weir_types t ON t.display_name = type_name;

CREATE VIEW catalog_rows.pg_sequences AS
  SELECT schema_name AS schemaname, name AS sequencename, 'weir' AS sequenceowner, seqtypid AS data_type, seqstart AS start_value,
    seqmin AS min_value, seqmax AS max_value, seqincrement AS increment_by, seqcycle AS "cycle", seqcache AS cache_size
  FROM catalog_rows.pg_sequence JOIN weir_relations ON oid = seqrelid;

-- Only the dependencies of sequences on their columns, and of defaults on sequences, by which pg_dump orders its script.
CREATE VIEW catalog_rows.pg_depend AS
  SELECT 1259 AS classid, s.oid AS objid, 1259 AS refclassid, table_oid AS refobjid, number AS refobjsubid,
    CASE identity_kind WHEN '' THEN 'a' ELSE 'i' END AS deptype
  FROM weir_relations s JOIN weir_columns ON relation_oid = table_oid AND number = (key_numbers::INTEGER[])[1]
  WHERE kind = 'S'
  UNION ALL
  SELECT 2604, oid, 1259, unnest(java('default_sequences', adbin)::BIGINT[]), 0, 'n' FROM catalog_rows.pg_attrdef;

-- information_schema
CREATE VIEW catalog_rows.sequences AS
  SELECT java('database') AS sequence_catalog, schema_name AS sequence_schema, r.name AS sequence_name, type_name AS data_type,
    8 * t.length AS numeric_precision, 2 AS numeric_precision_radix, 0 AS numeric_scale, start_value, min_value AS minimum_value,
    max_value AS maximum_value, increment_by AS "increment", CASE WHEN cycles THEN 'YES' ELSE 'NO' END AS cycle_option
  FROM weir_sequences s JOIN weir_relations r ON r.oid = s.oid JOIN weir_types t ON t.display_name = type_name
  WHERE s.oid NOT IN (SELECT objid FROM catalog_rows.pg_depend WHERE deptype = 'i');

CREATE VIEW weir_tables AS
  SELECT *, java('database') AS table_catalog, schema_name AS table_schema, name AS table_name,
    CASE WHEN kind = 'r' AND oid >= 16384 THEN 'YES' ELSE 'NO' END AS writable
  FROM weir_relations WHERE kind IN ('r', 'v');

CREATE VIEW catalog_rows.schemata AS
  SELECT java('database') AS catalog_name, name AS schema_name, 'weir' AS schema_owner FROM weir_schemas;

CREATE VIEW catalog_rows.character_sets AS
  SELECT 'UTF8' AS character_set_name, 'UCS' AS character_repertoire, 'UTF8' AS form_of_use;

CREATE VIEW catalog_rows.tables AS
  SELECT table_catalog, table_schema, table_name, writable AS is_insertable_into, 'NO' AS is_typed,
    CASE WHEN kind = 'v' THEN 'VIEW' WHEN schema_name = 'pg_temp' THEN 'LOCAL TEMPORARY' ELSE 'BASE TABLE' END AS table_type
  FROM weir_tables;

CREATE VIEW catalog_rows.views AS
  SELECT table_catalog, table_schema, table_name, query AS view_definition, 'NONE' AS check_option, 'NO' AS is_updatable,
    'NO' AS is_insertable_into, 'NO' AS is_trigger_updatable, 'NO' AS is_trigger_deletable, 'NO' AS is_trigger_insertable_into
  FROM weir_tables WHERE kind = 'v';

-- The data_type of a nested column is Weir's type rather than ARRAY or json, because tools copy it into DDL.
CREATE VIEW catalog_rows.columns AS
  SELECT table_catalog, table_schema, table_name, c.name AS column_name, number AS ordinal_position,
    java('default', default_sql) AS column_default, CASE WHEN required THEN 'NO' ELSE 'YES' END AS is_nullable,
    CASE WHEN t.element_oid <> 0 OR (t.name = 'json' AND engine_type <> 'JSON') THEN engine_type ELSE t.display_name END AS data_type,
    CASE t.name WHEN 'int2' THEN 16 WHEN 'int4' THEN 32 WHEN 'int8' THEN 64 WHEN 'float4' THEN 24 WHEN 'float8' THEN 53
      WHEN 'numeric' THEN (modifier - 4) >> 16 END AS numeric_precision,
    CASE WHEN t.name = 'numeric' THEN 10 WHEN t.name IN ('int2', 'int4', 'int8', 'float4', 'float8') THEN 2 END
      AS numeric_precision_radix,
    CASE WHEN t.name = 'numeric' THEN (modifier - 4) & 65535 WHEN t.name IN ('int2', 'int4', 'int8') THEN 0 END AS numeric_scale,
    CASE WHEN t.name = 'date' THEN 0 WHEN t.name LIKE 'time%' THEN coalesce(nullif(modifier, -1), 6) END AS datetime_precision,
    CASE WHEN t.name IN ('varchar', 'bpchar') THEN nullif(modifier, -1) - 4 END AS character_maximum_length,
    java('database') AS udt_catalog, 'pg_catalog' AS udt_schema, t.name AS udt_name, number AS dtd_identifier,
    'NO' AS is_self_referencing, CASE identity_kind WHEN '' THEN 'NO' ELSE 'YES' END AS is_identity,
    CASE identity_kind WHEN 'a' THEN 'ALWAYS' WHEN 'd' THEN 'BY DEFAULT' END AS identity_generation,
    'NO' AS identity_cycle, 'NEVER' AS is_generated, writable AS is_updatable
  FROM weir_columns c JOIN weir_tables r ON r.oid = relation_oid JOIN weir_types t ON t.oid = type_oid;

CREATE VIEW catalog_rows.table_constraints AS
  SELECT oid, java('database') AS constraint_catalog, schema_name AS constraint_schema, name AS constraint_name,
    java('database') AS table_catalog, schema_name AS table_schema, table_name, replace(constraint_kind, '_', ' ') AS constraint_type,
    'NO' AS is_deferrable, 'NO' AS initially_deferred, CASE constraint_kind WHEN 'FOREIGN_KEY' THEN 'NO' ELSE 'YES' END AS enforced,
    table_oid, numbers, index_oid, target_oid, target_numbers, on_update, on_delete
  FROM weir_constraints;

CREATE VIEW catalog_rows.check_constraints AS
  SELECT constraint_catalog, constraint_schema, constraint_name, substr(pg$pg_get_constraintdef(oid), 7) AS check_clause
  FROM catalog_rows.table_constraints WHERE constraint_type = 'CHECK';

CREATE VIEW catalog_rows.referential_constraints AS
  SELECT constraint_catalog, constraint_schema, constraint_name, constraint_catalog AS unique_constraint_catalog,
    u.schema_name AS unique_constraint_schema, u.name AS unique_constraint_name, 'NONE' AS match_option,
    k.on_update AS update_rule, k.on_delete AS delete_rule
  FROM catalog_rows.table_constraints k LEFT JOIN weir_relations u ON u.oid = k.index_oid
  WHERE constraint_type = 'FOREIGN KEY';

CREATE VIEW catalog_rows.key_column_usage AS
  SELECT k.*, c.name AS column_name, list_position(numbers, number) AS ordinal_position,
    list_position(u.key_numbers::SMALLINT[], k.target_numbers[ordinal_position]) AS position_in_unique_constraint
  FROM catalog_rows.table_constraints k JOIN weir_columns c ON relation_oid = k.table_oid AND list_contains(numbers, number)
    LEFT JOIN weir_relations u ON u.oid = k.index_oid
  WHERE constraint_type <> 'CHECK';

-- A foreign key uses the table and the columns that it refers to.
CREATE VIEW weir_constraint_usage AS
  SELECT constraint_catalog, constraint_schema, constraint_name, constraint_type, t.table_catalog, t.table_schema, t.table_name,
    t.oid AS used_oid, coalesce(k.target_numbers, numbers) AS used_numbers
  FROM catalog_rows.table_constraints k
    JOIN weir_tables t ON t.oid = CASE constraint_type WHEN 'FOREIGN KEY' THEN k.target_oid ELSE k.table_oid END;

CREATE VIEW catalog_rows.constraint_column_usage AS
  SELECT k.*, c.name AS column_name
  FROM weir_constraint_usage k JOIN weir_columns c ON relation_oid = used_oid AND list_contains(used_numbers, number);

CREATE VIEW catalog_rows.constraint_table_usage AS FROM weir_constraint_usage WHERE constraint_type <> 'CHECK';

-- The caller's effective privileges, and the grants to roles. Weir does not record grantors, so an administrator, who can revoke
-- every grant, appears as the grantor of all of them.
CREATE VIEW catalog_rows.table_privileges AS
  SELECT r.oid, grantor, grantee, table_catalog, table_schema, table_name, privilege_type, 'NO' AS is_grantable,
    CASE privilege_type WHEN 'SELECT' THEN 'YES' ELSE 'NO' END AS with_hierarchy
  FROM weir_tables r JOIN (
    SELECT oid, 'weir' AS grantor, java('user') AS grantee, unnest(privileges::VARCHAR[]) AS privilege_type FROM weir_tables
    UNION ALL
    SELECT granted.relation, CASE WHEN java('is_admin')::BOOLEAN THEN java('user') ELSE 'weir' END, granted.grantee,
      granted.privilege
    FROM (SELECT unnest(java('grants')::JSON::STRUCT(relation BIGINT, grantee VARCHAR, privilege VARCHAR)[]) AS granted)
  ) g ON g.oid = r.oid;

CREATE VIEW catalog_rows.role_table_grants AS FROM catalog_rows.table_privileges;

CREATE VIEW catalog_rows.column_privileges AS
  SELECT p.*, c.name AS column_name
  FROM catalog_rows.table_privileges p JOIN weir_columns c ON relation_oid = p.oid
  WHERE privilege_type IN ('SELECT', 'INSERT', 'UPDATE');
