-- Queries that must return the same column names and rows as in PostgreSQL. Those named after a tool read the relations and use
-- the functions and syntax of that tool's own queries. The search path is shop.

-- DBeaver: session
SELECT current_schema(), current_schemas(true), current_schemas(false), session_user = current_user AS same, pg_is_in_recovery()

-- DBeaver: database
SELECT db.datallowconn, db.datistemplate, pg_catalog.pg_encoding_to_char(db.encoding), t.spcname, db.datconnlimit
FROM pg_catalog.pg_database db LEFT OUTER JOIN pg_catalog.pg_tablespace t ON db.dattablespace = t.oid
WHERE datname = current_database()

-- DBeaver: settings
SELECT name, setting FROM pg_catalog.pg_settings WHERE name IN ('standard_conforming_strings', 'max_index_keys') ORDER BY 1

-- DBeaver: keywords
SELECT string_agg(word, ',') LIKE '%select%' AS found, bool_or(word = 'all') FROM pg_catalog.pg_get_keywords()
WHERE word <> ALL ('{all,"and"}'::text[])

-- DBeaver: schemas
SELECT n.nspname, n.nspacl, d.description FROM pg_catalog.pg_namespace n
LEFT OUTER JOIN pg_catalog.pg_description d ON d.objoid = n.oid AND d.objsubid = 0 AND d.classoid = 'pg_namespace'::regclass
WHERE nspname = ANY ('{shop,Back-Office}') ORDER BY nspname COLLATE "C"

-- DBeaver: types
SELECT t.oid, t.typname, t.typlen, t.typtype, t.typcategory, t.typelem, t.typarray, t.typinput::text, t.typdelim, c.relkind,
  format_type(nullif(t.typbasetype, 0), t.typtypmod) AS base, format_type(t.oid, NULL)
FROM pg_catalog.pg_type t LEFT OUTER JOIN pg_catalog.pg_type et ON et.oid = t.typelem
LEFT OUTER JOIN pg_catalog.pg_class c ON c.oid = t.typrelid
WHERE (c.relkind IS NULL OR c.relkind = 'c') AND (et.typcategory IS NULL OR et.typcategory <> 'C')
  AND t.oid IN (16, 17, 20, 21, 23, 25, 26, 114, 700, 701, 1007, 1009, 1043, 1082, 1083, 1114, 1184, 1186, 1231, 1700, 2950, 3802)
ORDER BY 1

-- DBeaver: tables
SELECT c.relname, c.relkind, c.relpersistence, c.relnatts, c.relhasindex, c.relispartition, c.relhassubclass, d.description,
  pg_catalog.pg_get_expr(c.relpartbound, c.oid) AS bound, pg_catalog.pg_get_partkeydef(c.oid) AS partition_key
FROM pg_catalog.pg_class c
LEFT OUTER JOIN pg_catalog.pg_description d ON d.objoid = c.oid AND d.objsubid = 0 AND d.classoid = 'pg_class'::regclass
WHERE c.relnamespace = 'shop'::regnamespace AND c.relkind NOT IN ('i', 'I', 'c') ORDER BY c.relname COLLATE "C"

-- DBeaver: columns
SELECT c.relname, a.attname, a.attnum, a.atttypid, a.atttypmod, a.attlen, a.attnotnull, a.atthasdef, a.attidentity, a.attndims,
  pg_catalog.pg_get_expr(ad.adbin, ad.adrelid, true) AS default_value, dsc.description, dep.objid
FROM pg_catalog.pg_attribute a INNER JOIN pg_catalog.pg_class c ON (a.attrelid = c.oid)
LEFT OUTER JOIN pg_catalog.pg_attrdef ad ON (a.attrelid = ad.adrelid AND a.attnum = ad.adnum)
LEFT OUTER JOIN pg_catalog.pg_description dsc ON (c.oid = dsc.objoid AND a.attnum = dsc.objsubid)
LEFT OUTER JOIN pg_depend dep ON dep.refobjid = a.attrelid AND dep.deptype = 'i' AND dep.refobjsubid = a.attnum
WHERE NOT a.attisdropped AND a.attnum > 0 AND c.relkind NOT IN ('i', 'I', 'c') AND c.relnamespace = to_regnamespace('shop')
ORDER BY c.relname COLLATE "C", a.attnum

-- DBeaver: keys
SELECT c.conname, c.contype, c.conkey, t.relname, rt.relnamespace, CASE WHEN c.contype = 'c' THEN
  "substring"(pg_get_constraintdef(c.oid), 7) ELSE null END, pg_get_constraintdef(c.oid, true)
FROM pg_catalog.pg_constraint c INNER JOIN pg_catalog.pg_class t ON t.oid = c.conrelid
LEFT OUTER JOIN pg_catalog.pg_class rt ON rt.oid = c.confrelid WHERE t.oid = 'orders'::regclass AND c.contype <> 'n'

-- DBeaver: indexes
SELECT i.indkey, i.indisunique, i.indisprimary, i.indnatts, c.relname, c.relam, pg_catalog.pg_get_expr(i.indpred, i.indrelid),
  pg_catalog.pg_get_indexdef(i.indexrelid), pg_get_indexdef(i.indexrelid, 0, true) AS pretty,
  pg_get_indexdef(i.indexrelid, 2, true) AS second
FROM pg_catalog.pg_index i INNER JOIN pg_catalog.pg_class c ON c.oid = i.indexrelid WHERE i.indrelid = 'shop.orders'::regclass

-- Metabase: tables
SELECT "n"."nspname" AS "schema", "c"."relname" AS "name",
  CASE "c"."relkind" WHEN 'r' THEN 'TABLE' WHEN 'v' THEN 'VIEW' ELSE NULL END AS "type", "d"."description",
  NULLIF("stat"."n_live_tup", 0) AS "rows"
FROM "pg_catalog"."pg_class" AS "c" INNER JOIN "pg_catalog"."pg_namespace" AS "n" ON "c"."relnamespace" = "n"."oid"
LEFT JOIN "pg_catalog"."pg_description" AS "d"
  ON ("c"."oid" = "d"."objoid") AND ("d"."objsubid" = 0) AND ("d"."classoid" = 'pg_class'::regclass)
LEFT JOIN "pg_stat_user_tables" AS "stat" ON ("n"."nspname" = "stat"."schemaname") AND ("c"."relname" = "stat"."relname")
WHERE ("n"."nspname" !~ '^pg_') AND ("n"."nspname" <> 'information_schema') AND c.relkind IN ('r', 'p', 'v', 'f', 'm')
ORDER BY "type" ASC, "schema" ASC, "name" ASC

-- Metabase: privileges
with held as (
  select NULL as role, t.schemaname as schema, t.name as table,
    pg_catalog.has_any_column_privilege(current_user, '"' || t.schemaname || '"."' || replace(t.name, '"', '""') || '"', 'select') as select,
    pg_catalog.has_table_privilege(current_user, format('%I.%I', t.schemaname, t.name), 'delete, select') as delete
  from (select schemaname, tablename as name from pg_catalog.pg_tables
    union select schemaname, viewname from pg_catalog.pg_views
    union select schemaname, matviewname from pg_catalog.pg_matviews) t
  where t.schemaname !~ '^pg_' and t.schemaname <> 'information_schema'
    and pg_catalog.has_schema_privilege(current_user, t.schemaname, 'usage'))
select t.* from held t order by 2, 3

-- Metabase: columns
SELECT "c"."column_name", FORMAT('%s', "c"."udt_name") AS "type", "c"."ordinal_position" - 1 AS "position", "c"."table_name",
  "pk"."column_name" IS NOT NULL AS "pk?", "c"."udt_schema", "is_identity", "is_generated", "is_nullable", "column_default",
  COL_DESCRIPTION(CAST(CAST(FORMAT('%I.%I', CAST("c"."table_schema" AS TEXT), CAST("c"."table_name" AS TEXT)) AS REGCLASS) AS OID),
    "c"."ordinal_position")
FROM "information_schema"."columns" AS "c"
LEFT JOIN (SELECT "tc"."table_schema", "tc"."table_name", "kc"."column_name" FROM "information_schema"."table_constraints" AS "tc"
  INNER JOIN "information_schema"."key_column_usage" AS "kc" USING ("constraint_name", "table_schema", "table_name")
  WHERE "tc"."constraint_type" = 'PRIMARY KEY') AS "pk"
  ON ("c"."table_schema" = "pk"."table_schema") AND ("c"."table_name" = "pk"."table_name") AND ("c"."column_name" = "pk"."column_name")
WHERE c.table_schema !~ '^information_schema|pg_' ORDER BY "table_name", "position"

-- Metabase: foreign keys
SELECT t.relname, a.attname FROM pg_constraint c JOIN pg_class t ON c.conrelid = t.oid
JOIN pg_attribute a ON c.conrelid = a.attrelid AND a.attnum = ANY (c.conkey)
WHERE c.contype = 'f'::char OR (c.contype = 'p'::char AND t.relname = 'orders') ORDER BY 2

-- Metabase: indexes
SELECT "k"."relname", TRIM(BOTH '"' FROM PG_CATALOG.PG_GET_INDEXDEF("k"."id", "k"."position", FALSE)) AS "field"
FROM (SELECT "t"."relname", "i"."indexrelid" AS "id", (INFORMATION_SCHEMA._PG_EXPANDARRAY("i"."indkey"))."n" AS "position"
  FROM "pg_catalog"."pg_class" AS "t" INNER JOIN "pg_catalog"."pg_index" AS "i" ON "t"."oid" = "i"."indrelid"
  WHERE PG_CATALOG.PG_GET_EXPR("i"."indpred", "i"."indrelid") IS NULL AND "t"."relname" LIKE 'order%') AS "k"
WHERE "k"."position" = 1 ORDER BY 1

-- Metabase: enums
SELECT nspname, typname FROM pg_type t JOIN pg_namespace n ON n.oid = t.typnamespace
WHERE t.oid IN (SELECT DISTINCT enumtypid FROM pg_enum e)

-- Grafana: version and extensions
SELECT current_setting('server_version_num')::int/100 >= 1500 AS recent, 150005::int/100 AS version,
  (SELECT extversion FROM pg_extension WHERE extname = 'timescaledb')

-- Grafana: tables
SELECT CASE WHEN quote_ident(table_schema) IN (
    SELECT CASE WHEN trim(s[i]) = '"$user"' THEN user ELSE trim(s[i]) END
    FROM generate_series(array_lower(string_to_array(current_setting('search_path'), ','), 1),
        array_upper(string_to_array(current_setting('search_path'), ','), 1)) AS i,
      string_to_array(current_setting('search_path'), ',') s)
  THEN quote_ident(table_name) ELSE quote_ident(table_schema) || '.' || quote_ident(table_name) END AS "table"
FROM information_schema.tables WHERE quote_ident(table_schema) NOT IN ('information_schema', 'pg_catalog') ORDER BY table_name

-- Grafana: columns
SELECT quote_ident(column_name) AS "column", data_type AS "type" FROM information_schema.columns
WHERE array_length(parse_ident('SHOP."orders"'), 1) = 2 AND quote_ident(table_schema) = (parse_ident('SHOP."orders"'))[1]
  AND quote_ident(table_name) = (parse_ident('SHOP."orders"'))[2] ORDER BY ordinal_position

-- dbt: relations
select tablename as name, schemaname as schema, 'table' as type from pg_tables where schemaname ilike 'SHOP'
union all select viewname, schemaname, 'view' from pg_views where schemaname ilike 'shop'
union all select proname, ns.nspname, 'function' from pg_proc join pg_namespace as ns on pronamespace = ns.oid
where ns.nspname ilike 'shop' order by 1

-- dbt: columns
select column_name, data_type, character_maximum_length, numeric_precision, numeric_scale, datetime_precision
from INFORMATION_SCHEMA.columns where table_name = 'orders' and table_schema = 'shop' order by ordinal_position

-- dbt: documentation
select tbl.relname, col.attname, pg_catalog.format_type(col.atttypid, col.atttypmod), obj_description(tbl.oid, 'pg_class')
from pg_catalog.pg_namespace sch join pg_catalog.pg_class tbl on tbl.relnamespace = sch.oid
join pg_catalog.pg_attribute col on col.attrelid = tbl.oid
where upper(sch.nspname) = upper('shop') and not pg_is_other_temp_schema(sch.oid) and sch.nspname not like 'pg\_%'
  and tbl.relpersistence in ('p', 'u') and tbl.relkind in ('r', 'v') and col.attnum > 0 order by 1, col.attnum

-- Object identifier types
SELECT 'orders'::regclass, 'pg_class'::regclass::oid AS id, '"Back-Office"."It''s ""late"""'::regclass::text AS quoted,
  to_regclass('missing'), 'int[]'::regtype, 1700::regtype AS by_oid, to_regtype('timestamptz')::oid, 'is ' || 'totals'::regclass,
  (1259)::pg_catalog.regclass AS parenthesized, NULL::regclass AS nothing

-- Vectors start at zero
SELECT indkey[0] AS first, indkey[1] AS second, array_lower(indkey, 1), array_upper(indkey, 1), generate_subscripts(indkey, 1),
  unnest(indkey) FROM pg_index WHERE indrelid = 'orders'::regclass ORDER BY 5

-- A vector as text
SELECT indkey::text, string_to_array(indkey::text, ' ')::int[] AS positions FROM pg_index WHERE indrelid = 'orders'::regclass ORDER BY 1

-- Set-returning functions
SELECT (information_schema._pg_expandarray(conkey)).n, (information_schema._pg_expandarray(conkey)).x, generate_series(7, 8)
FROM pg_constraint WHERE conname = 'orders_pkey' ORDER BY 1

-- Patterns
SELECT relname, relname LIKE 'order\_%' AS escaped, relname LIKE 'order!_' || '%' ESCAPE '!' AS explicit,
  relname OPERATOR(pg_catalog.~~) 'order\_%' AS symbol, relname !~~* 'ORDERS' AS negated, relname ~* 'DERS' AS partial
FROM pg_class WHERE relname OPERATOR(pg_catalog.~) '^(order.*)$' COLLATE pg_catalog.default AND pg_table_is_visible(oid)
ORDER BY 1

-- Column names
SELECT count(*), max(oid) > 0, 1::text, (SELECT 2 AS Inner_Name), ARRAY[1], CASE WHEN true THEN 1 END, min(relname) Bare,
  1 IS DISTINCT FROM 2, CAST(1 + 1 AS pg_catalog.int2), EXISTS (SELECT 1)
FROM pg_catalog.pg_class WHERE pg_catalog.pg_class.relname = 'orders'

-- Nulls sort first in descending order
SELECT obj_description(oid, 'pg_class') FROM pg_class WHERE relname IN ('orders', 'order_labels') ORDER BY 1 DESC

-- Strings stay strings
SELECT quote_literal('it''s'), 'pg_catalog.x::regclass' AS plain, $$a'b$$ AS dollar, E'a\'\tb' AS escaped,
  format('%2$s %1$L %%', 'x''', NULL), '{a,"b,\"c",NULL}'::text[] AS items, current_setting('no.such', true)

-- Npgsql: types
SELECT ns.nspname, a.typname, a.oid, CASE WHEN pg_proc.proname = 'array_recv' THEN a.typelem ELSE rngsubtype END AS element
FROM pg_type AS a JOIN pg_namespace AS ns ON (ns.oid = a.typnamespace) JOIN pg_proc ON pg_proc.oid = a.typreceive
LEFT OUTER JOIN pg_class AS cls ON (cls.oid = a.typrelid) LEFT OUTER JOIN pg_range ON (pg_range.rngtypid = a.oid)
WHERE a.typtype IN ('b', 'r', 'e', 'd') AND a.oid IN (16, 23, 25, 1007, 1184, 1231, 1700, 2950) ORDER BY oid

-- ADBC: types
SELECT oid, typname, typreceive, typbasetype, typrelid, typarray FROM pg_catalog.pg_type
WHERE (typreceive != 0 OR typsend != 0) AND typreceive::TEXT != 'array_recv' AND oid IN (20, 114, 1007, 1114, 1700) ORDER BY 1

-- ADBC: constraints
SELECT con.conname, ARRAY_AGG(attr.attname ORDER BY attr.attnum) AS colnames FROM pg_catalog.pg_constraint AS con
CROSS JOIN UNNEST(conkey) AS conkeys INNER JOIN pg_catalog.pg_class AS cls ON cls.oid = con.conrelid
INNER JOIN pg_catalog.pg_attribute AS attr ON attr.attnum = conkeys AND cls.oid = attr.attrelid
WHERE con.contype IN ('c', 'u', 'p') AND cls.relname = 'orders' GROUP BY conname

-- pgcli: functions
SELECT p.proname, COALESCE(proallargtypes::regtype[], proargtypes::regtype[])::text[] @> ARRAY['cstring'] AS plain,
  array_to_string(proargtypes::regtype[], '/'), prorettype::regtype::text return_type, p.prokind = 'a' is_aggregate
FROM pg_catalog.pg_proc p WHERE p.prorettype::regtype != 'trigger'::regtype AND proname IN ('array_in', 'int4in') ORDER BY 1

-- The functions of every type
SELECT t.typname, typinput, t.typoutput::oid, typreceive AS receiver, 'by ' || typsend, p.oid, p.oid::regproc AS function,
  p.oid::regprocedure AS signature, p.proargtypes, p.pronargs, p.prorettype, p.provolatile, p.prosrc, l.lanname,
  pg_get_function_arguments(p.oid), pg_get_function_result(p.oid), typinput = 'pg_catalog.array_in'::regproc AS is_array
FROM (SELECT typname, typinput, typoutput, typreceive, typsend FROM pg_type WHERE oid IN (16, 17, 18, 19, 20, 21, 22, 23, 25, 26,
  114, 700, 701, 1007, 1042, 1043, 1082, 1083, 1114, 1184, 1186, 1700, 2950, 3802)) t
JOIN pg_proc p ON p.oid IN (typinput, typoutput, typreceive, typsend) JOIN pg_language l ON l.oid = p.prolang ORDER BY p.oid

-- Functions in a list of names
SELECT typname, typinput NOT IN ('int4in', 'textin') AS other, typoutput IN ('42', '43') AS by_oid
FROM pg_type WHERE typinput IN ('int4in', 'boolin') ORDER BY oid

-- Functions and arrays of objects
SELECT 'now'::regproc, 0::regproc AS nothing, typinput = 'record_in'::regproc AS is_record, typmodin,
  '{int4,text}'::regtype[] AS types, oid = ANY ('{int4,text}'::regtype[]) AS listed, unnest('{orders}'::regclass[])
FROM pg_type WHERE oid = 23

-- pg_dump: tables
SELECT c.tableoid, c.relname, n.tableoid AS schemas, tc.tableoid AS toast, right(pg_get_viewdef(c.oid), 1),
  replace(array_to_string(acldefault('T', c.relowner), ','), pg_get_userbyid(c.relowner), 'owner')
FROM pg_class c JOIN pg_catalog.pg_namespace AS n ON n.oid = c.relnamespace LEFT JOIN pg_class tc ON tc.oid = c.reltoastrelid
WHERE c.relname = 'totals'

-- Library functions
SELECT initcap(relname), to_char(relnatts, 'FM000') FROM pg_class WHERE relname = 'orders'

-- Enum types, as SQLAlchemy looks them up
SELECT t.typname, pg_catalog.pg_type_is_visible(t.oid), n.nspname, array_agg(e.enumlabel::text ORDER BY e.enumsortorder) AS labels
FROM pg_catalog.pg_type t JOIN pg_catalog.pg_namespace n ON n.oid = t.typnamespace JOIN pg_catalog.pg_enum e ON e.enumtypid = t.oid
WHERE t.typtype = 'e' GROUP BY t.oid, t.typname, n.nspname ORDER BY 1

-- enum types by name, and beside the lookup of a table
SELECT to_regclass('orders')::text AS t, to_regtype('size')::text AS own, format_type('"Back-Office".mood'::regtype, NULL) AS other,
  (SELECT count(*) FROM pg_enum) AS labels

-- array_remove with a subquery, an untyped literal and NULL
SELECT array_remove(ARRAY[1, 2], (SELECT 1)) AS a, array_remove(ARRAY[1, 2], '2') AS b, array_remove(ARRAY['a', NULL], NULL) AS c,
  array_remove(NULL::text[], 'a') AS d

-- pg_dump: types
SELECT typname, typname[0] = '_' AS is_array FROM unnest('{23,1007}'::pg_catalog.oid[]) AS wanted(id) JOIN pg_type ON oid = id ORDER BY oid

-- Syntax that DuckDB does not parse
SELECT *, EXISTS (SELECT pg_catalog.pg_am.* FROM pg_catalog.pg_am WHERE amname OPERATOR(pg_catalog.=) ANY ('{heap}')) FROM current_schema

-- Expressions have PostgreSQL's meaning
SELECT relnatts / 3 AS third, substr(relname, -1) AS whole, CAST(relname AS varchar(2)), relname SIMILAR TO 'ord%' AS matches,
  indkey[:0]::text AS first, "user" FROM pg_class JOIN pg_index ON indrelid = oid, (SELECT 1 AS "user") AS one WHERE relname = 'orders'
