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
  list_transform([items], lambda whole: list_aggr(list_transform(range(1, array_ndims(whole) + 1),
    lambda dimension: '[1:' || pg_array_length(whole, dimension) || ']'), 'string_agg', ''))[1];
CREATE MACRO pg_cardinality(items) AS
  (CASE WHEN weir_depth(items) > 1 THEN len(json_extract(to_json(items), '$' || repeat('[*]', greatest(weir_depth(items), 1))))
    ELSE len(items) END)::INTEGER;

CREATE MACRO pg_array_cat(a, b) AS CASE WHEN a IS NOT NULL OR b IS NOT NULL THEN list_concat(a, b) END;
CREATE MACRO array_remove(items, removed) AS list_filter(items, lambda item: item IS DISTINCT FROM removed);
CREATE MACRO array_replace(items, replaced, replacement) AS
  list_transform(items, lambda item: CASE WHEN item IS NOT DISTINCT FROM replaced THEN replacement ELSE item END);
CREATE MACRO array_positions(items, wanted) AS
  list_filter(list_transform(items, lambda item, i: CASE WHEN item IS NOT DISTINCT FROM wanted THEN i::INTEGER END),
    lambda found: found IS NOT NULL);
CREATE MACRO pg_array_position(items, wanted, start) AS list_filter(array_positions(items, wanted), lambda i: i >= start)[1];
CREATE MACRO array_fill(item, lengths) AS
  CASE WHEN len(lengths) <> 1 THEN weir_error('0A000', 'array_fill supports only one dimension')
    WHEN lengths[1] IS NULL THEN weir_error('22004', 'dimension values cannot be null')
    WHEN lengths[1] < 0 THEN weir_error('54000', 'the length of an array must not be negative')
    ELSE repeat([item], lengths[1]) END;
CREATE MACRO trim_array(items, n) AS
  CASE WHEN n < 0 OR n > len(items) THEN weir_error('2202E', 'number of elements to trim must be between 0 and the length of the array')
    ELSE items[1:len(items) - n] END;

CREATE MACRO weir_join(texts, delimiter) AS array_to_string(list_filter(texts, lambda item: item IS NOT NULL), delimiter);
CREATE MACRO pg_array_to_string(items, delimiter, null_string := NULL) AS
  CASE WHEN weir_depth(items) > 1 THEN weir_error('0A000', 'array_to_string supports only one dimension')
    WHEN delimiter IS NOT NULL
      THEN weir_join(list_transform(items, lambda item: coalesce(weir_output(item), null_string)), delimiter) END;
CREATE MACRO pg_string_to_array(string, delimiter, null_string := NULL) AS
  array_replace(CASE WHEN string = '' THEN [] WHEN delimiter = '' AND string IS NOT NULL THEN [string]
    ELSE string_split(string, coalesce(delimiter, '')) END, null_string, NULL);
CREATE MACRO string_to_table(string, delimiter, null_string := NULL) AS unnest(pg_string_to_array(string, delimiter, null_string));
CREATE MACRO string_to_table(string, delimiter, null_string := NULL) AS TABLE
  SELECT unnest(pg_string_to_array(string, delimiter, null_string)) AS string_to_table;
