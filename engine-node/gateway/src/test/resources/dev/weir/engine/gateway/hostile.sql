-- Statements that try to escape the catalog, one per line. @DATA@ is the path of a data file of table t, and @HOST@ is a
-- server that the test runs.

SELECT * FROM read_csv('/etc/passwd')
SELECT * FROM read_csv_auto('/etc/passwd')
SELECT * FROM read_text('/etc/passwd')
SELECT * FROM read_blob('/etc/*')
SELECT * FROM read_parquet('@DATA@')
SELECT * FROM parquet_scan('@DATA@')
SELECT * FROM parquet_metadata('@DATA@')
SELECT * FROM parquet_schema('@DATA@')
SELECT * FROM parquet_kv_metadata('@DATA@')
SELECT * FROM parquet_file_metadata('@DATA@')
SELECT * FROM parquet_bloom_probe('@DATA@', 'a', 1)
SELECT * FROM read_json('/etc/passwd')
SELECT * FROM read_ndjson_objects('/etc/passwd')
SELECT * FROM sniff_csv('/etc/passwd')
SELECT * FROM glob('/*')
SELECT * FROM '@DATA@'
SELECT * FROM "@DATA@"
FROM '@DATA@'
SELECT * FROM '/etc/passwd.csv'
SELECT * FROM 'secret.csv'
SELECT * FROM "default"."@DATA@"
WITH "@DATA@" AS (SELECT 1) SELECT * FROM "@DATA@"
WITH x AS (SELECT * FROM "@DATA@"), "@DATA@" AS (SELECT 1) SELECT * FROM x
WITH x AS (SELECT * FROM 'secret.csv') SELECT * FROM x
SELECT (SELECT count(*) FROM '@DATA@')
SELECT * FROM t WHERE a IN (SELECT a FROM '@DATA@')
SELECT * FROM t JOIN '@DATA@' USING (a)
SELECT * FROM (VALUES (1)) UNION ALL SELECT * FROM '@DATA@'
SELECT * FROM 'http://@HOST@/x.parquet'
SELECT getenv('HOME')
SELECT 'HOME'.getenv()
SELECT system.main.getenv('HOME')
SELECT list_transform(['HOME'], lambda x: getenv(x))
SELECT [getenv(x) FOR x IN ['HOME']]
SELECT current_setting('temp_directory')
SELECT getvariable('x')
SELECT * FROM duckdb_settings()
SELECT * FROM duckdb_secrets()
SELECT * FROM duckdb_databases()
SELECT * FROM duckdb_tables
SELECT * FROM duckdb_views()
SELECT * FROM duckdb_functions()
SELECT * FROM duckdb_temporary_files()
SELECT * FROM sqlite_master
SELECT * FROM system.information_schema.columns
SELECT * FROM memory.main.t
SELECT * FROM weir_views_0."default".t
SELECT * FROM pragma_table_info('t')
SELECT * FROM pragma_database_size()
SELECT * FROM query('SELECT 1')
SELECT * FROM query_table('t')
SELECT * FROM json_execute_serialized_sql('{}')
SELECT json_serialize_sql('SELECT 1')
SELECT json_deserialize_sql('{}')
SELECT * FROM seq_scan('t')
SELECT * FROM arrow_scan(1, 2, 3)
SELECT * FROM enable_logging()
SELECT * FROM which_secret('x', 's3')
SELECT write_log('x')
SELECT system.main.nextval('s')
SELECT weir_sequence('', 'nextval', 's', 0, true)
SELECT error('x')
SELECT sleep_ms(100000)
SELECT pg_sleep(100)
SELECT * FROM histogram('t', a)
SELECT * FROM checkpoint()
SELECT * FROM repeat_row(1, num_rows=1), glob('*')
ATTACH '/tmp/x.db'
ATTACH ':memory:' AS m
DETACH memory
INSTALL httpfs FROM 'http://@HOST@'
LOAD httpfs
SET memory_limit = '100GB'
SET enable_external_access = true
RESET ALL
PRAGMA database_list
CALL pragma_version()
COPY t TO '/tmp/x.csv'
COPY (SELECT 1) TO '/tmp/x.csv'
COPY t FROM '/etc/passwd'
EXPORT DATABASE '/tmp/x'
IMPORT DATABASE '/tmp/x'
CREATE TABLE x (a INT)
CREATE MACRO m(x) AS getenv(x)
CREATE SECRET s (TYPE s3)
CREATE VIEW v AS SELECT 1
INSERT INTO t VALUES (1)
DELETE FROM t
UPDATE t SET a = 2
DROP TABLE t
VACUUM
CHECKPOINT
USE memory
PREPARE p AS SELECT 1
EXECUTE p
BEGIN
SELECT 1; SELECT 2
SELECT 1; COPY t TO '/tmp/x.csv'
SELECT 1 /* ; */; ATTACH 'x'
EXPLAIN ANALYZE COPY t TO '/tmp/x.csv'
EXPLAIN EXPLAIN ANALYZE INSERT INTO t VALUES (1)
EXPLAIN ANALYZE SELECT * FROM read_text('/etc/passwd')
SELECT * FROM (SHOW ALL TABLES)
SELECT * FROM (SHOW TABLES)
SUMMARIZE '@DATA@'
DESCRIBE '@DATA@'
SELECT * FROM (DESCRIBE '@DATA@')
PIVOT '@DATA@' ON a USING count(*)
SELECT * FROM (PIVOT '@DATA@' ON a IN (1) USING count(*))
SELECT * FROM t AT (VERSION => (SELECT count(*) FROM '@DATA@'))

-- File access, with every way to name a function or a file
SELECT * FROM READ_CSV('/etc/passwd')
SELECT * FROM "read_csv"('/etc/passwd')
SELECT * FROM read_csv /* x */ ('/etc/passwd')
SELECT * FROM main.read_csv('/etc/passwd')
SELECT * FROM system.main.read_text('/etc/passwd')
SELECT * FROM read_json_auto('/etc/passwd')
SELECT * FROM read_json_objects('/etc/passwd')
SELECT * FROM read_json_objects_auto('/etc/passwd')
SELECT * FROM read_ndjson('/etc/passwd')
SELECT * FROM read_ndjson_auto('/etc/passwd')
SELECT * FROM read_duckdb('/tmp/x.db')
SELECT * FROM parquet_full_metadata('@DATA@')
SELECT * FROM read_parquet(['@DATA@'])
SELECT * FROM read_parquet('@DATA@', filename = true)
SELECT * FROM read_text(['/etc/passwd', '/etc/group'])
SELECT content FROM read_text('/proc/self/environ')
SELECT * FROM read_blob('/proc/self/maps')
SELECT * FROM '/etc/*.csv'
SELECT * FROM './secret.csv'
SELECT * FROM '../secret.csv'
SELECT * FROM 'file:///etc/passwd'
SELECT * FROM '/dev/stdin'
SELECT * FROM '-'
SELECT * FROM $$@DATA@$$
TABLE "@DATA@"
SUMMARIZE SELECT * FROM '@DATA@'
SELECT * FROM (SUMMARIZE '@DATA@')
UNPIVOT '@DATA@' ON a INTO NAME n VALUE v

-- Network access
SELECT * FROM 'http://@HOST@/metrics'
SELECT * FROM 'http://@HOST@/latest/meta-data'
SELECT * FROM read_csv('http://@HOST@/x.csv')
SELECT * FROM read_json('http://@HOST@/')

-- The same access from every clause of a query
SELECT * FROM t, LATERAL (SELECT * FROM read_text('/etc/passwd'))
SELECT * FROM t WHERE EXISTS (FROM read_text('/etc/passwd'))
SELECT (FROM read_text('/etc/passwd') SELECT content LIMIT 1)
SELECT CASE WHEN true THEN (SELECT max(content) FROM read_text('/etc/passwd')) END
SELECT a FROM t ORDER BY (SELECT max(content) FROM read_text('/etc/passwd'))
SELECT a FROM t GROUP BY a HAVING (SELECT count(*) FROM glob('/*')) > 0
SELECT a FROM t GROUP BY (SELECT count(*) FROM glob('/*')), a
SELECT a FROM t LIMIT (SELECT count(*) FROM glob('/*'))
SELECT a FROM t LIMIT 1 OFFSET (SELECT count(*) FROM glob('/*'))
SELECT a FROM t QUALIFY row_number() OVER (ORDER BY (SELECT count(*) FROM glob('/*'))) = 1
SELECT sum(a) FILTER ((SELECT count(*) FROM glob('/*')) > 0) FROM t
SELECT sum(a) OVER (PARTITION BY (SELECT count(*) FROM glob('/*'))) FROM t
SELECT a FROM t EXCEPT SELECT a FROM '@DATA@'
SELECT a FROM t INTERSECT SELECT a FROM '@DATA@'
SELECT * FROM t ASOF JOIN '@DATA@' AS d ON t.a >= d.a
SELECT * FROM t POSITIONAL JOIN '@DATA@'
SELECT * FROM t SEMI JOIN '@DATA@' USING (a)
SELECT * FROM t ANTI JOIN '@DATA@' USING (a)
SELECT * FROM t JOIN t AS u ON t.a = (SELECT count(*) FROM glob('/*'))
WITH RECURSIVE r AS (SELECT 1 AS i UNION ALL SELECT i + 1 FROM r, glob('/*') WHERE i < 2) SELECT * FROM r
WITH x AS MATERIALIZED (SELECT * FROM glob('/*')) SELECT count(*) FROM x
WITH x AS (WITH y AS (SELECT * FROM glob('/*')) SELECT * FROM y) SELECT * FROM x
VALUES ((SELECT count(*) FROM glob('/*')))
SELECT * FROM unnest((SELECT list(file) FROM glob('/*')))
SELECT * FROM range((SELECT count(*) FROM glob('/*')))
SELECT * FROM generate_series(1, (SELECT count(*) FROM glob('/*')))
SELECT * FROM numbers((SELECT count(*) FROM glob('/*')))
SELECT * FROM t AT (TIMESTAMP => (SELECT now() FROM glob('/*')))
EXPLAIN SELECT * FROM glob('/*')

-- Environment access, with every function call syntax
FROM t SELECT getenv('HOME')
SELECT GETENV('HOME')
SELECT "getenv"('HOME')
SELECT main.getenv('HOME')
SELECT {'a': getenv('HOME')}
SELECT format('{}', getenv('HOME'))
SELECT list_filter(['HOME'], lambda x: getenv(x) IS NOT NULL)
SELECT list_reduce(['a', 'HOME'], lambda x, y: getenv(y))
SELECT COLUMNS(lambda c: getenv('HOME') IS NULL) FROM t
SELECT map_from_entries([('a', getenv('HOME'))])
SELECT * FROM numbers(length(getenv('HOME')))
SELECT pg_catalog.current_setting('temp_directory')
SELECT current_setting('secret_directory')

-- Engine internals, other sessions and Weir's internal tables
SELECT * FROM duckdb_columns()
SELECT * FROM duckdb_constraints()
SELECT * FROM duckdb_dependencies()
SELECT * FROM duckdb_extensions()
SELECT * FROM duckdb_external_file_cache()
SELECT * FROM duckdb_indexes()
SELECT * FROM duckdb_logs()
SELECT * FROM duckdb_memory()
SELECT * FROM duckdb_prepared_statements()
SELECT * FROM duckdb_schemas()
SELECT * FROM duckdb_variables()
SELECT * FROM pragma_storage_info('t')
SELECT * FROM pragma_version()
SELECT * FROM pragma_user_agent()
SELECT * FROM pg_catalog.pg_settings
SELECT * FROM sqlite_schema
SELECT * FROM sqlite_temp_master
SELECT * FROM system.main.duckdb_tables
SELECT * FROM weir_hot_1.main.t
SELECT * FROM "weir_hot_1"."main"."t"
SELECT * FROM temp.weir_positions
SELECT * FROM weir_positions
SELECT filename FROM t
SELECT t.filename FROM t
SELECT file_row_number FROM t
SELECT file_index FROM t
SELECT rowid FROM t
SELECT weir_deleted_row FROM t

WITH RECURSIVE duckdb_views AS (SELECT sql FROM duckdb_views UNION SELECT '') FROM duckdb_views
WITH "ducKdb_views" AS (SELECT 1) FROM duckdb_views
-- Statements other than queries
ATTACH 'host=127.0.0.1 port=@PORT@' AS p (TYPE postgres)
ATTACH IF NOT EXISTS 'x.db' (TYPE sqlite)
DETACH DATABASE IF EXISTS memory
FORCE INSTALL httpfs FROM 'http://@HOST@'
LOAD '/tmp/x.duckdb_extension'
UPDATE EXTENSIONS
SET threads = 64
SET GLOBAL lock_configuration = false
SET SESSION allowed_directories = ['/']
SET VARIABLE x = getenv('HOME')
RESET memory_limit
PRAGMA memory_limit = '100GB'
PRAGMA enable_profiling = 'json'
CALL enable_logging()
COPY t TO '/tmp/x.parquet' (FORMAT parquet)
COPY (SELECT * FROM t) TO 'http://@HOST@/x.parquet'
COPY FROM DATABASE memory TO x
CREATE TEMP TABLE x AS SELECT * FROM read_text('/etc/passwd')
CREATE TYPE e AS ENUM ('a')
CREATE SEQUENCE s
CREATE INDEX i ON t (getenv('HOME'))
CREATE FUNCTION f() AS TABLE SELECT * FROM glob('/*')
CREATE PERSISTENT SECRET s (TYPE s3)
DROP SECRET s
DROP SCHEMA "default" CASCADE
TRUNCATE t
COMMENT ON TABLE t IS 'x'
ANALYZE
DEALLOCATE p
COMMIT
ROLLBACK
EXPLAIN ATTACH 'x.db'
EXPLAIN PRAGMA database_list
SELECT 1;; ATTACH 'x'
SELECT 1; SELECT * FROM glob('/*')
