-- Array functions. A list of lists stands for an array of several dimensions, and every lower bound is 1.

CREATE MACRO weir_depth(items) AS len(regexp_extract(typeof(items), '(\[\])*$')) // 2;
CREATE MACRO pg_array_length(items, dimension) AS
  nullif(CASE WHEN dimension = 1 THEN len(items)
    WHEN dimension BETWEEN 2 AND weir_depth(items)
      THEN json_array_length(to_json(items), '$' || repeat('[0]', greatest(dimension::INTEGER - 1, 0))) END, 0)::INTEGER;
CREATE MACRO array_upper(items, dimension) AS pg_array_length(items, dimension);
CREATE MACRO array_lower(items, dimension) AS sign(pg_array_length(items, dimension))::INTEGER;
CREATE MACRO array_ndims(items) AS CASE WHEN len(items) > 0 THEN greatest(weir_depth(items), 1)::INTEGER END;
CREATE MACRO array_dims(items) AS
  list_transform([items], lambda _pg_whole: list_aggr(list_transform(range(1, array_ndims(_pg_whole) + 1),
    lambda _pg_dimension: '[1:' || pg_array_length(_pg_whole, _pg_dimension) || ']'), 'string_agg', ''))[1];
CREATE MACRO pg_cardinality(items) AS
  (CASE WHEN weir_depth(items) > 1 THEN len(json_extract(to_json(items), '$' || repeat('[*]', greatest(weir_depth(items), 1))))
    ELSE len(items) END)::INTEGER;

CREATE MACRO pg_array_cat(a, b) AS CASE WHEN a IS NOT NULL OR b IS NOT NULL THEN list_concat(a, b) END;
-- Within a lambda function, an argument could not be a subquery, and would be evaluated for each element.
CREATE MACRO array_remove(items, removed) AS
  invoke(lambda _pg_items, _pg_removed: list_filter(_pg_items, lambda _pg_item: _pg_item IS DISTINCT FROM _pg_removed),
    items, weir_as_element(removed, items));
CREATE MACRO array_replace(items, replaced, replacement) AS
  invoke(lambda _pg_items, _pg_old, _pg_new:
    list_transform(_pg_items, lambda _pg_item: CASE WHEN _pg_item IS NOT DISTINCT FROM _pg_old THEN _pg_new ELSE _pg_item END),
    items, weir_as_element(replaced, items), weir_as_element(replacement, items));
CREATE MACRO array_positions(items, wanted) AS
  list_filter(invoke(lambda _pg_items, _pg_wanted:
    list_transform(_pg_items, lambda _pg_item, _pg_i: CASE WHEN _pg_item IS NOT DISTINCT FROM _pg_wanted THEN _pg_i::INTEGER END),
    items, weir_as_element(wanted, items)), lambda _pg_found: _pg_found IS NOT NULL);
CREATE MACRO weir_as_element(x, items) AS CASE WHEN false THEN items[1] ELSE x END;
CREATE MACRO pg_array_position(items, wanted, start) AS
  invoke(lambda _pg_found, _pg_start: list_filter(_pg_found, lambda _pg_i: _pg_i >= _pg_start)[1], array_positions(items, wanted), start::INTEGER);
CREATE MACRO pg_generate_subscripts(items, dimension) AS unnest(generate_series(1, pg_array_length(items, dimension))::INTEGER[]);
CREATE MACRO pg_generate_subscripts(items, dimension) AS TABLE SELECT pg_generate_subscripts(items, dimension) AS generate_subscripts;
CREATE MACRO array_fill(item, lengths) AS
  CASE WHEN len(lengths) <> 1 THEN weir_error('0A000', 'array_fill supports only one dimension')
    WHEN lengths[1] IS NULL THEN weir_error('22004', 'dimension values cannot be null')
    WHEN lengths[1] < 0 THEN weir_error('54000', 'the length of an array must not be negative')
    ELSE repeat([item], lengths[1]) END;
CREATE MACRO trim_array(items, n) AS
  CASE WHEN n < 0 OR n > len(items) THEN weir_error('2202E', 'number of elements to trim must be between 0 and the length of the array')
    ELSE items[1:len(items) - n] END;

-- DuckDB's array_to_string needs a constant delimiter.
CREATE MACRO weir_join(texts, delimiter) AS
  invoke(lambda _pg_texts, _pg_delimiter: array_to_string(
    list_transform(_pg_texts, lambda _pg_item, _pg_i: CASE WHEN _pg_i = 1 THEN _pg_item ELSE _pg_delimiter || _pg_item END), ''),
    list_filter(texts, lambda _pg_item: _pg_item IS NOT NULL), delimiter::VARCHAR);
CREATE MACRO pg_array_to_string(items, delimiter, null_string := NULL) AS
  CASE WHEN weir_depth(items) > 1 THEN weir_error('0A000', 'array_to_string supports only one dimension')
    WHEN delimiter IS NOT NULL
      THEN weir_join(list_transform(items, lambda _pg_item: coalesce(weir_output(_pg_item), null_string)), delimiter) END;
CREATE MACRO pg_string_to_array(string, delimiter, null_string := NULL) AS
  list_transform(CASE WHEN string = '' THEN [] WHEN delimiter = '' AND string IS NOT NULL THEN [string]
    ELSE string_split(string, coalesce(delimiter, '')) END, lambda _pg_item: nullif(_pg_item, null_string));
CREATE MACRO string_to_table(string, delimiter, null_string := NULL) AS unnest(pg_string_to_array(string, delimiter, null_string));
CREATE MACRO string_to_table(string, delimiter, null_string := NULL) AS TABLE
  SELECT unnest(pg_string_to_array(string, delimiter, null_string)) AS string_to_table;
