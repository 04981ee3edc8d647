-- PostgreSQL's system functions. A query can call only the macros whose names start with pg$. The macros java and effect call
-- JavaFunctions for the statement that is using the connection; DuckDB evaluates effect exactly once for each row.
CREATE MACRO java(f) AS weir_call(getvariable('connection'), f),
  (f, a) AS weir_call(getvariable('connection'), f, a::VARCHAR),
  (f, a, b) AS weir_call(getvariable('connection'), f, a::VARCHAR, b::VARCHAR),
  (f, a, b, c) AS weir_call(getvariable('connection'), f, a::VARCHAR, b::VARCHAR, c::VARCHAR),
  (f, a, b, c, d) AS weir_call(getvariable('connection'), f, a::VARCHAR, b::VARCHAR, c::VARCHAR, d::VARCHAR),
  (f, a, b, c, d, e) AS weir_call(getvariable('connection'), f, a::VARCHAR, b::VARCHAR, c::VARCHAR, d::VARCHAR, e::VARCHAR);
CREATE MACRO effect(f, a, b) AS weir_effect(getvariable('connection'), f, a::VARCHAR, b::VARCHAR),
  (f, a, b, c) AS weir_effect(getvariable('connection'), f, a::VARCHAR, b::VARCHAR, c::VARCHAR);

-- The session
CREATE MACRO pg$version() AS java('version');
CREATE MACRO pg$current_database() AS java('database');
CREATE MACRO pg$current_catalog() AS java('database');
CREATE MACRO pg$current_schema() AS java('namespace');
CREATE MACRO pg$current_schemas(implicit) AS
  CASE WHEN implicit::BOOLEAN THEN ['pg_catalog', java('namespace')] ELSE [java('namespace')] END;
CREATE MACRO pg$current_user() AS java('user');
CREATE MACRO pg$current_role() AS java('user');
CREATE MACRO pg$session_user() AS java('user');
CREATE MACRO pg$user() AS java('user');
CREATE MACRO pg$pg_backend_pid() AS java('process')::INTEGER;
CREATE MACRO pg$current_setting(setting) AS java('setting', setting, false),
  (setting, missing_ok) AS java('setting', setting, missing_ok::BOOLEAN);
CREATE MACRO pg$set_config(setting, content, is_local) AS effect('set', setting, content, is_local::BOOLEAN);
CREATE MACRO pg$pg_cancel_backend(process) AS effect('cancel', process::INTEGER, false)::BOOLEAN;
CREATE MACRO pg$pg_terminate_backend(process) AS effect('cancel', process::INTEGER, true)::BOOLEAN;
-- Connection pools call this to reset a session. No session can hold an advisory lock.
CREATE MACRO pg$pg_advisory_unlock_all() AS '';
CREATE MACRO pg$pg_is_in_recovery() AS false;
CREATE MACRO pg$pg_client_encoding() AS 'UTF8';
CREATE MACRO pg$getdatabaseencoding() AS 'UTF8';
CREATE MACRO pg$pg_encoding_to_char(encoding) AS CASE WHEN encoding = 6 THEN 'UTF8' ELSE '' END;
CREATE MACRO pg$pg_my_temp_schema() AS coalesce(java('find', 'regnamespace', 'pg_temp')::UINTEGER, 0);
CREATE MACRO pg$pg_is_other_temp_schema(id) AS id IS NULL AND NULL;

-- Names and OIDs. A cast to regclass calls regclass, and printing the value calls regclassout.
CREATE MACRO pg$regclass(reference) AS java('require', 'regclass', reference)::UINTEGER;
CREATE MACRO pg$regtype(reference) AS java('require', 'regtype', reference)::UINTEGER;
CREATE MACRO pg$regnamespace(reference) AS java('require', 'regnamespace', reference)::UINTEGER;
CREATE MACRO pg$regrole(reference) AS java('require', 'regrole', reference)::UINTEGER;
CREATE MACRO pg$regproc(reference) AS java('function_oid', reference)::UINTEGER;
CREATE MACRO pg$to_regclass(reference) AS java('find', 'regclass', reference)::UINTEGER;
CREATE MACRO pg$to_regtype(reference) AS java('find', 'regtype', reference)::UINTEGER;
CREATE MACRO pg$to_regnamespace(reference) AS java('find', 'regnamespace', reference)::UINTEGER;
CREATE MACRO pg$to_regrole(reference) AS java('find', 'regrole', reference)::UINTEGER;
CREATE MACRO pg$regclassout(id) AS java('print', 'regclass', id::UINTEGER);
CREATE MACRO pg$regtypeout(id) AS java('print', 'regtype', id::UINTEGER);
CREATE MACRO pg$regnamespaceout(id) AS java('print', 'regnamespace', id::UINTEGER);
CREATE MACRO pg$regroleout(id) AS java('print', 'regrole', id::UINTEGER);
CREATE MACRO pg$regprocout(reference) AS java('function_name', reference, false);
CREATE MACRO pg$regprocedureout(reference) AS java('function_name', reference, true);
CREATE MACRO pg$object_oids(items, kind) AS list_transform(items, lambda _pg_item:
  CASE WHEN kind LIKE 'regproc%' THEN pg$regproc(_pg_item) ELSE java('require', kind, _pg_item)::UINTEGER END);
CREATE MACRO pg$object_names(items, kind) AS list_transform(items, lambda _pg_item:
  CASE WHEN kind LIKE 'regproc%' THEN java('function_name', _pg_item, kind = 'regprocedure')
    ELSE java('print', kind, java('require', kind, _pg_item)) END);
CREATE MACRO pg$format_type(id, modifier) AS java('format_type', id::UINTEGER, coalesce(modifier::INTEGER, -1));
CREATE MACRO pg$pg_get_userbyid(id) AS
  CASE id::UINTEGER WHEN 10 THEN 'weir' WHEN 16383 THEN java('user') ELSE 'unknown (OID=' || id || ')' END;
CREATE MACRO pg$pg_table_is_visible(id) AS java('is_visible', id::UINTEGER)::BOOLEAN;
CREATE MACRO pg$pg_type_is_visible(id) AS java('is_type_visible', id::UINTEGER)::BOOLEAN;
CREATE MACRO pg$pg_collation_is_visible(id) AS id IS NOT NULL OR NULL;
CREATE MACRO pg$pg_function_is_visible(id) AS id IS NOT NULL OR NULL;

-- Definitions and comments
CREATE MACRO pg$pg_get_expr(tree, id) AS java('default', tree), (tree, id, pretty) AS java('default', tree);
CREATE MACRO pg$pg_get_viewdef(reference) AS java('query', reference) || ';',
  (reference, pretty) AS java('query', reference) || ';';
CREATE MACRO pg$pg_get_constraintdef(id) AS java('key', id::UINTEGER), (id, pretty) AS java('key', id::UINTEGER);
CREATE MACRO pg$pg_get_indexdef(id) AS java('index', id::UINTEGER, 0, false),
  (id, number, pretty) AS java('index', id::UINTEGER, number::INTEGER, pretty::BOOLEAN);
CREATE MACRO pg$pg_get_function_result(id) AS java('function_result', id);
CREATE MACRO pg$pg_get_function_arguments(id) AS java('function_arguments', id);
CREATE MACRO pg$pg_get_function_identity_arguments(id) AS java('function_arguments', id);
CREATE MACRO pg$col_description(id, number) AS java('comment', id::UINTEGER, number::INTEGER);
CREATE MACRO pg$obj_description(id) AS coalesce(java('comment', id::UINTEGER, 0), java('schema_comment', id::UINTEGER)),
  (id, source) AS CASE source::VARCHAR WHEN 'pg_class' THEN java('comment', id::UINTEGER, 0)
    WHEN 'pg_namespace' THEN java('schema_comment', id::UINTEGER) END;
CREATE MACRO pg$pg_tablespace_location(id) AS '';
CREATE MACRO pg$pg_relation_is_publishable(id) AS id IS NULL AND NULL;

-- Objects that Weir does not have. Clients call these functions on the rows of empty relations.
CREATE MACRO pg$shobj_description(id, source) AS NULL::VARCHAR;
CREATE MACRO pg$pg_get_serial_sequence(relation, attribute) AS java('serial_sequence', relation, attribute);
CREATE MACRO pg$pg_get_partkeydef(id) AS NULL::VARCHAR;
CREATE MACRO pg$pg_get_ruledef(id) AS NULL::VARCHAR, (id, pretty) AS NULL::VARCHAR;
CREATE MACRO pg$pg_get_triggerdef(id) AS NULL::VARCHAR, (id, pretty) AS NULL::VARCHAR;
CREATE MACRO pg$pg_get_functiondef(id) AS NULL::VARCHAR;
CREATE MACRO pg$pg_get_statisticsobjdef_columns(id) AS NULL::VARCHAR;
CREATE MACRO pg$pg_partition_ancestors(id) AS unnest([]::UINTEGER[]);

-- Sizes are NULL, because computing them would read the manifests of every listed table.
CREATE MACRO pg$pg_relation_size(id) AS NULL::BIGINT, (id, fork) AS NULL::BIGINT;
CREATE MACRO pg$pg_table_size(id) AS NULL::BIGINT;
CREATE MACRO pg$pg_indexes_size(id) AS NULL::BIGINT;
CREATE MACRO pg$pg_total_relation_size(id) AS NULL::BIGINT;
CREATE MACRO pg$pg_database_size(id) AS NULL::BIGINT;
CREATE MACRO pg$pg_tablespace_size(id) AS NULL::BIGINT;
CREATE MACRO pg$pg_stat_get_numscans(id) AS NULL::BIGINT;

-- Privileges. Weir grants none on single columns.
CREATE MACRO has_privilege(kind, role, reference, wanted) AS java('privilege', kind, role, reference, wanted)::BOOLEAN;
CREATE MACRO pg$has_sequence_privilege(reference, wanted) AS has_privilege('regclass', java('user'), reference, wanted),
  (grantee, reference, wanted) AS has_privilege('regclass', grantee, reference, wanted);
CREATE MACRO pg$has_table_privilege(reference, wanted) AS has_privilege('regclass', java('user'), reference, wanted),
  (role, reference, wanted) AS has_privilege('regclass', role, reference, wanted);
CREATE MACRO pg$has_any_column_privilege(reference, wanted) AS has_privilege('regclass', java('user'), reference, wanted),
  (role, reference, wanted) AS has_privilege('regclass', role, reference, wanted);
CREATE MACRO pg$has_column_privilege(reference, attribute, wanted) AS has_privilege('regclass', java('user'), reference, wanted),
  (role, reference, attribute, wanted) AS has_privilege('regclass', role, reference, wanted);
CREATE MACRO pg$has_schema_privilege(reference, wanted) AS has_privilege('regnamespace', java('user'), reference, wanted),
  (role, reference, wanted) AS has_privilege('regnamespace', role, reference, wanted);
CREATE MACRO pg$has_database_privilege(reference, wanted) AS has_privilege('database', java('user'), reference, wanted),
  (role, reference, wanted) AS has_privilege('database', role, reference, wanted);
CREATE MACRO pg$acldefault(kind, owner) AS list_transform(
  string_split(CASE kind WHEN 'r' THEN '@=arwdDxt' WHEN 's' THEN '@=rwU' WHEN 'n' THEN '@=UC' WHEN 'd' THEN '=Tc @=CTc'
    WHEN 'f' THEN '=X @=X' WHEN 'l' THEN '=U @=U' WHEN 'T' THEN '=U @=U' WHEN 'F' THEN '@=U' WHEN 'S' THEN '@=U'
    WHEN 'L' THEN '@=rw' WHEN 't' THEN '@=C' END, ' '),
  lambda _pg_item: replace(_pg_item || '/@', '@', pg$pg_get_userbyid(owner)));
CREATE MACRO pg$pg_has_role(role, wanted) AS java('is_admin')::BOOLEAN OR role::VARCHAR IN ('16383', java('user'));

-- Strings and arrays
CREATE MACRO pg$quote_ident(content) AS java('quote_ident', content);
CREATE MACRO pg$parse_ident(content) AS java('parse_ident', content)::JSON::VARCHAR[];
CREATE MACRO pg$format(template) AS java('format', template), (template, a) AS java('format', template, a),
  (template, a, b) AS java('format', template, a, b), (template, a, b, c) AS java('format', template, a, b, c),
  (template, a, b, c, d) AS java('format', template, a, b, c, d);
CREATE MACRO pg$_pg_expandarray(items) AS
  unnest(list_transform(items, lambda _pg_item, _pg_number: {'x': _pg_item, 'n': _pg_number::INTEGER}));
CREATE MACRO pg$pg_get_keywords() AS TABLE
  SELECT keyword_name AS word,
    CASE keyword_category WHEN 'reserved' THEN 'R' WHEN 'unreserved' THEN 'U' WHEN 'column_name' THEN 'C' ELSE 'T' END AS catcode,
    keyword_category AS catdesc
  FROM duckdb_keywords();
CREATE MACRO pg$pg_options_to_table(items) AS TABLE
  SELECT split_part(item, '=', 1) AS option_name, item[strpos(item, '=') + 1:] AS option_value FROM unnest(items) AS listed(item);
