-- JSON functions. They return PostgreSQL's text, which DuckDB's functions would minify and whose numbers they would round.
-- A jsonb value is a JSON value in PostgreSQL's canonical form.

-- The lambda function names the argument, so that nested calls do not multiply it.
CREATE MACRO weir_json_text(x) AS
  list_transform([x], lambda _pg_content:
    CASE WHEN typeof(_pg_content) IN ('JSON', 'BOOLEAN') OR weir_is_integer(_pg_content) THEN _pg_content::VARCHAR
      WHEN typeof(_pg_content) = 'VARCHAR' AND NOT regexp_matches(_pg_content::VARCHAR, '[\x0b\x0e-\x1f]') THEN to_json(_pg_content)::VARCHAR
      ELSE weir_convert_json(to_json(replace_type(_pg_content, NULL::JSON, NULL::VARCHAR)), typeof(_pg_content)) END)[1];
CREATE MACRO weir_json_element(x) AS coalesce(weir_json_text(x), 'null');
CREATE MACRO weir_json_key(element) AS
  CASE WHEN starts_with(element, '"') THEN element
    WHEN element = 'null' THEN weir_error('22004', 'the key of a JSON object cannot be null')
    WHEN element[1] IN ('[', '{') THEN weir_error('22023', 'key value must be scalar, not array, composite, or json')
    ELSE '"' || element || '"' END;
CREATE MACRO weir_json_list(elements) AS list_aggr(elements, 'string_agg', ', ');
CREATE MACRO weir_json_array(elements) AS '[' || coalesce(weir_json_list(elements), '') || ']';
CREATE MACRO weir_json_object(elements, element_count) AS
  CASE WHEN element_count % 2 = 1 THEN weir_error('22023', 'argument list must have even number of elements')
    ELSE '{' || coalesce(list_aggr(list_transform(elements, lambda _pg_element, _pg_i:
      CASE WHEN _pg_i % 2 = 0 THEN ' : ' || _pg_element WHEN _pg_i = 1 THEN weir_json_key(_pg_element) ELSE ', ' || weir_json_key(_pg_element) END),
      'string_agg', ''), '') || '}' END;

CREATE MACRO pg_jsonb(document) AS weir_jsonb(document::VARCHAR)::JSON;
CREATE MACRO pg_to_json(x) AS weir_json_text(x)::JSON;
CREATE MACRO pg_array_to_json(items) AS pg_to_json(items);
CREATE MACRO pg_row_to_json(record) AS pg_to_json(record);
CREATE MACRO to_jsonb(x) AS pg_jsonb(weir_json_text(x));

CREATE MACRO pg_json_build_array(...) AS weir_json_array([weir_json_element(...)]::VARCHAR[])::JSON;
CREATE MACRO pg_jsonb_build_array(...) AS pg_jsonb(weir_json_array([weir_json_element(...)]::VARCHAR[]));
CREATE MACRO pg_json_build_object(...) AS weir_json_object([weir_json_element(...)]::VARCHAR[], #count)::JSON;
CREATE MACRO pg_jsonb_build_object(...) AS pg_jsonb(weir_json_object([weir_json_element(...)]::VARCHAR[], #count));
CREATE MACRO pg_json_object(texts) AS
  CASE WHEN weir_depth(texts) > 1 THEN weir_error('0A000', 'json_object supports only one dimension: pass the keys and the values as two arrays')
    WHEN texts IS NOT NULL THEN weir_json_object(list_transform(texts::VARCHAR[], lambda _pg_item: weir_json_element(_pg_item)), len(texts::VARCHAR[]))::JSON END,
  (names, texts) AS
  CASE WHEN len(names::VARCHAR[]) <> len(texts::VARCHAR[]) THEN weir_error('2202E', 'mismatched array dimensions')
    WHEN names IS NOT NULL AND texts IS NOT NULL THEN weir_json_object(flatten(list_transform(list_zip(names::VARCHAR[], texts::VARCHAR[]),
      lambda _pg_pair: [weir_json_element(_pg_pair[1]), weir_json_element(_pg_pair[2])])), 0)::JSON END;
CREATE MACRO jsonb_object(texts) AS pg_jsonb(pg_json_object(texts)), (names, texts) AS pg_jsonb(pg_json_object(names, texts));

-- The aggregates take the result of DuckDB's list; see LibraryCalls. PostgreSQL starts a new line for a row or an array.
CREATE MACRO pg_json_agg(items) AS
  ('[' || list_aggr(list_transform(items, lambda _pg_item, _pg_i:
    CASE WHEN _pg_i > 1 AND _pg_item IS NOT NULL AND regexp_matches(typeof(_pg_item), '^(STRUCT|TUPLE)|\]$') THEN chr(10) || ' ' ELSE '' END
      || weir_json_element(_pg_item)), 'string_agg', ', ') || ']')::JSON;
CREATE MACRO pg_jsonb_agg(items) AS
  ('[' || weir_json_list(list_transform(items, lambda _pg_item: weir_jsonb(weir_json_element(_pg_item)))) || ']')::JSON;
CREATE MACRO pg_json_member(name, content) AS [weir_json_element(name), weir_json_element(content)];
CREATE MACRO pg_json_object_agg(members) AS
  ('{ ' || weir_json_list(list_transform(members, lambda _pg_pair: weir_json_key(_pg_pair[1]) || ' : ' || _pg_pair[2])) || ' }')::JSON;
CREATE MACRO pg_jsonb_object_agg(members) AS pg_jsonb(pg_json_object_agg(members));

CREATE MACRO json_typeof(document) AS
  list_transform([json_type(document::JSON)], lambda _pg_name:
    CASE WHEN _pg_name = 'VARCHAR' THEN 'string' WHEN _pg_name IN ('OBJECT', 'ARRAY', 'BOOLEAN', 'NULL') THEN lower(_pg_name)
      WHEN _pg_name IS NOT NULL THEN 'number' END)[1];
CREATE MACRO jsonb_typeof(document) AS json_typeof(document);
CREATE MACRO pg_json_array_length(document) AS
  CASE WHEN json_type(document::JSON) <> 'ARRAY' THEN weir_error('22023', 'cannot get array length of a non-array')
    ELSE json_array_length(document::JSON)::INTEGER END;
CREATE MACRO jsonb_array_length(document) AS pg_json_array_length(document);

CREATE MACRO weir_json_steps(steps) AS to_json(steps::VARCHAR[]);
CREATE MACRO pg_json_path(document, steps) AS weir_json_path(document::VARCHAR, weir_json_steps(steps))::JSON;
CREATE MACRO pg_json_path_text(document, steps) AS weir_json_path_text(document::VARCHAR, weir_json_steps(steps));
CREATE MACRO pg_json_extract_path(document, ...) AS pg_json_path(document, [weir_text(...)]);
CREATE MACRO pg_json_extract_path_text(document, ...) AS pg_json_path_text(document, [weir_text(...)]);
CREATE MACRO pg_jsonb_extract_path(document, ...) AS pg_json_path(pg_jsonb(document), [weir_text(...)]);
CREATE MACRO pg_jsonb_extract_path_text(document, ...) AS pg_json_path_text(pg_jsonb(document), [weir_text(...)]);

CREATE MACRO jsonb_pretty(document) AS weir_jsonb_pretty(document::VARCHAR);
CREATE MACRO pg_json_strip_nulls(document) AS weir_json_strip_nulls(document::VARCHAR)::JSON;
CREATE MACRO jsonb_strip_nulls(document) AS weir_jsonb_strip_nulls(document::VARCHAR)::JSON;
CREATE MACRO jsonb_set(target, path, new_value, create_if_missing := true) AS
  weir_jsonb_change(target::VARCHAR, weir_json_steps(path), new_value::VARCHAR,
    CASE create_if_missing::BOOLEAN WHEN true THEN 'SET' WHEN false THEN 'REPLACE' END)::JSON;
CREATE MACRO jsonb_insert(target, path, new_value, insert_after := false) AS
  weir_jsonb_change(target::VARCHAR, weir_json_steps(path), new_value::VARCHAR,
    CASE insert_after::BOOLEAN WHEN true THEN 'INSERT_AFTER' WHEN false THEN 'INSERT_BEFORE' END)::JSON;

-- Lists the key, the JSON and the text of each member of an object or element of an array.
CREATE MACRO weir_children(document, kind) AS weir_json_children(document::VARCHAR, kind)::JSON::VARCHAR[][];
CREATE MACRO json_array_elements(document) AS unnest(weir_children(document, 'array'))[2]::JSON;
CREATE MACRO json_array_elements(document) AS TABLE SELECT json_array_elements(document) AS "value";
CREATE MACRO jsonb_array_elements(document) AS json_array_elements(pg_jsonb(document));
CREATE MACRO jsonb_array_elements(document) AS TABLE SELECT jsonb_array_elements(document) AS "value";
CREATE MACRO json_array_elements_text(document) AS unnest(weir_children(document, 'array'))[3];
CREATE MACRO json_array_elements_text(document) AS TABLE SELECT json_array_elements_text(document) AS "value";
CREATE MACRO jsonb_array_elements_text(document) AS json_array_elements_text(pg_jsonb(document));
CREATE MACRO jsonb_array_elements_text(document) AS TABLE SELECT jsonb_array_elements_text(document) AS "value";
CREATE MACRO json_object_keys(document) AS unnest(weir_children(document, 'object'))[1];
CREATE MACRO json_object_keys(document) AS TABLE SELECT json_object_keys(document) AS json_object_keys;
CREATE MACRO jsonb_object_keys(document) AS json_object_keys(pg_jsonb(document));
CREATE MACRO jsonb_object_keys(document) AS TABLE SELECT jsonb_object_keys(document) AS jsonb_object_keys;
CREATE MACRO pg_json_each(document) AS TABLE
  SELECT weir_child[1] AS "key", weir_child[2]::JSON AS "value" FROM (SELECT unnest(weir_children(document, 'object')) AS weir_child);
CREATE MACRO json_each_text(document) AS TABLE
  SELECT weir_child[1] AS "key", weir_child[3] AS "value" FROM (SELECT unnest(weir_children(document, 'object')) AS weir_child);
CREATE MACRO jsonb_each(document) AS TABLE FROM pg_json_each(pg_jsonb(document));
CREATE MACRO jsonb_each_text(document) AS TABLE FROM json_each_text(pg_jsonb(document));

-- DuckDB accepts NaN, Infinity and a comma before a closing bracket, which other readers of a table do not.
CREATE MACRO weir_strict_json(document) AS
  CASE WHEN regexp_matches(document::VARCHAR, '(?i)^(?:[^"]|"(?:[^"\\]|\\.)*")*(?:,\s*[\]}]|nan|inf)')
    THEN weir_error('22P02', 'invalid input syntax for type json: NaN, Infinity and trailing commas are not allowed') ELSE document END;
