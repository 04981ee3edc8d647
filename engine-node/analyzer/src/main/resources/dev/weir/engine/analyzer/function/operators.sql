-- The macros with which PostgresRewriter gives operators, casts and aggregates PostgreSQL's meaning. Its output is stored
-- in views, so a macro that it calls is never renamed or removed.
--
-- DuckDB pastes an argument wherever a macro mentions it, and selects a typed overload with a binder that knows no
-- aggregates or windows. A macro therefore passes its arguments through invoke, which binds and evaluates them once, to
-- overloads (named …_as) that are selected by a tag.
--
-- In every file, the parameters of a lambda start with _pg_ or _weir_, because an alias in GROUP BY replaces a parameter of
-- the same name.
--
-- "Unbounded" is DECIMAL(38, 18), which stands for PostgreSQL's numeric without a precision.

-- Dispatch on types. All of these are evaluated during binding.

-- typeof is not a constant for an untyped NULL, unless it is in a list.
CREATE MACRO pg_op_type(x) AS typeof([x])[:-3];

CREATE MACRO pg_op_null(type_name) AS from_json('null', '"' || type_name || '"');

-- A NULL of the type STRUCT(name BOOL), which DuckDB does not cast to the tag of another name.
CREATE MACRO pg_op_tag(name) AS from_json('null', '{"' || name || '":"BOOL"}');

CREATE MACRO pg_op_tag_if(x, type_pattern) AS
  from_json('null', CASE WHEN regexp_matches(typeof([x]), type_pattern) THEN '{"matches":"BOOL"}' ELSE '"UUID"' END);

CREATE MACRO pg_op_null_like_as(tag STRUCT(matches BOOL), items) AS NULL::VARCHAR, (tag, items) AS items[1];

-- A NULL of the type of x. For an untyped NULL, which cast_to_type refuses, it is a VARCHAR.
CREATE MACRO pg_op_null_like(x) AS
  invoke(lambda _pg_list: pg_op_null_like_as(pg_op_tag_if(_pg_list, '^"NULL"\[\]\[\]$'), _pg_list), cast_to_type(NULL, [x]));

CREATE MACRO pg_op_width(type_name) AS coalesce(try_cast(regexp_extract(type_name, '\((\d+),', 1) AS INTEGER), 0);

CREATE MACRO pg_op_scale(type_name) AS coalesce(try_cast(regexp_extract(type_name, ',(\d+)\)', 1) AS INTEGER), 0);

CREATE MACRO pg_op_narrow_type(type_name) AS
  'DECIMAL(' || least(38, 20 + pg_op_scale(type_name)) || ',' || pg_op_scale(type_name) || ')';

-- Arithmetic. The macro of an operator leaves DuckDB's own operator in the plan wherever that is right. It binds its
-- operands three times, so nested operators use the variant …_once, which is also chosen for an operand with an aggregate.

CREATE MACRO pg_op_widen(x) AS replace_type(x, NULL::FLOAT, NULL::DOUBLE);

-- PostgreSQL computes in single precision only if both operands are real.
CREATE MACRO pg_op_operand(x, other) AS
  replace_type(x, NULL::FLOAT, pg_op_null(CASE WHEN pg_op_type(other) = 'FLOAT' THEN 'FLOAT' ELSE 'DOUBLE' END));

-- PostgreSQL compares a real with a decimal in double precision.
CREATE MACRO pg_op_nullif(a, b) AS CASE WHEN pg_op_widen(a) = pg_op_widen(b) THEN NULL ELSE a END;

-- Converts a number other than a real to double precision.
CREATE MACRO pg_op_floating(x) AS cast_to_type(x, pg_op_operand(NULL::FLOAT, x));

-- Lets DuckDB infer the type of a parameter from the other operand, without converting a value of another type.
-- A decimal is narrowed, or the common type would have no room for the parameter's decimal places.
CREATE MACRO pg_op_parameter(parameter, other) AS
  coalesce(parameter, replace_type(pg_op_narrow(cast_to_type(NULL, other)), NULL::INTERVAL, NULL::DOUBLE));

-- A parameter of +, - or %, whose value may be a date. Only to infer its type, ParameterTypes calls coalesce instead.
CREATE MACRO pg_op_addend(parameter, other) AS parameter;

-- Several of DuckDB's functions return BIGINT where PostgreSQL's return an integer, which can be added to a date.
CREATE MACRO pg_op_term(x, other) AS
  replace_type(pg_op_operand(x, other), NULL::BIGINT,
    pg_op_null(CASE WHEN pg_op_type(other) = 'DATE' THEN 'INTEGER' ELSE 'BIGINT' END));

-- DuckDB adds the fields of a negative interval to a timestamptz in the opposite order.
CREATE MACRO pg_op_shifted(x, span) AS
  x + to_months(year(span) * 12 + month(span)) + to_days(day(span))
    + to_microseconds((hour(span) * 60 + minute(span)) * 60000000 + microsecond(span));

CREATE MACRO pg_op_addition_as(tag STRUCT(instant_first BOOL), a, b) AS pg_op_shifted(a, b),
  (tag STRUCT(span_first BOOL), a, b) AS pg_op_shifted(b, a),
  (tag STRUCT(floats BOOL), a, b) AS pg_op_checked_sum(a + b, a, b),
  (tag, a, b) AS pg_op_term(a, b) + pg_op_term(b, a);

CREATE MACRO pg_op_addition_kind(types) AS
  CASE
    WHEN types LIKE '%(TIMESTAMP WITH%INTERVAL)' THEN 'instant_first'
    WHEN types LIKE '%(INTERVAL, TIMESTAMP WITH%' THEN 'span_first'
    WHEN types IN ('TUPLE(DOUBLE, DOUBLE)', 'TUPLE(FLOAT, FLOAT)') THEN 'floats'
    ELSE 'other' END;

CREATE MACRO pg_op_add_once(a, b) AS
  invoke(lambda _pg_a, _pg_b: pg_op_addition_as(pg_op_tag(pg_op_addition_kind(typeof((_pg_a, _pg_b)))), _pg_a, _pg_b), a, b);

CREATE MACRO pg_op_add_as(tag STRUCT(matches BOOL), a, b) AS pg_op_add_once(a, b), (tag, a, b) AS a + b;

CREATE MACRO pg_op_add(a, b) AS pg_op_add_as(pg_op_tag_if((a, b), 'FLOAT|DOUBLE, DOUBLE|DATE|TIMESTAMP WITH'), a, b);

CREATE MACRO pg_op_difference_as(tag STRUCT(dates BOOL), a, b) AS
    CASE WHEN isinf(a) OR isinf(b) THEN weir_raise('22008', 'cannot subtract infinite dates: ' || a || ' - ' || b)::INTEGER
      ELSE CAST(a - b AS INTEGER) END,
  -- DuckDB would count calendar days, which have 23 to 25 hours.
  (tag STRUCT(instants BOOL), a, b) AS timezone('UTC', a::TIMESTAMPTZ) - timezone('UTC', b::TIMESTAMPTZ),
  (tag STRUCT(shift BOOL), a, b) AS pg_op_shifted(a, -b),
  (tag STRUCT(times BOOL), a, b) AS to_microseconds(epoch_us(a) - epoch_us(b)),
  (tag STRUCT(floats BOOL), a, b) AS pg_op_checked_sum(a - b, a, b),
  (tag, a, b) AS pg_op_term(a, b) - pg_op_term(b, a);

CREATE MACRO pg_op_difference_kind(types) AS
  CASE
    WHEN types = 'DATE DATE' THEN 'dates'
    WHEN types = 'TIMESTAMP WITH TIME ZONE INTERVAL' THEN 'shift'
    WHEN types = 'TIME TIME' THEN 'times'
    WHEN types IN ('DOUBLE DOUBLE', 'FLOAT FLOAT') THEN 'floats'
    WHEN types LIKE '%TIMESTAMP WITH%' AND types NOT LIKE '%INTERVAL%' THEN 'instants'
    ELSE 'other' END;

CREATE MACRO pg_op_subtract_once(a, b) AS
  invoke(lambda _pg_a, _pg_b:
    pg_op_difference_as(pg_op_tag(pg_op_difference_kind(pg_op_type(_pg_a) || ' ' || pg_op_type(_pg_b))), _pg_a, _pg_b), a, b);

CREATE MACRO pg_op_subtract_as(tag STRUCT(matches BOOL), a, b) AS pg_op_subtract_once(a, b), (tag, a, b) AS a - b;

CREATE MACRO pg_op_subtract(a, b) AS pg_op_subtract_as(pg_op_tag_if((a, b), 'FLOAT|DOUBLE, DOUBLE|DATE|TIME'), a, b);

-- The ID of the statement's RoundingWatch.
CREATE MACRO pg_op_rounding_watch() AS coalesce(getvariable('weir_rounding'), 0);

-- Whether a factor is probably a rounded quotient, as in MathFunctions.looksRounded.
CREATE MACRO pg_op_looks_rounded(x) AS pg_op_type(x) = 'DECIMAL(38,18)' AND x <> round(x, 12)::DECIMAL(38, 18);

-- Rounds the product of the fractions of a and b. weir_report_rounding returns 0. RoundingCasts ignores a TRY_CAST.
CREATE MACRO pg_op_rounded_fraction(product, a, b) AS
  invoke(lambda _pg_exact:
    TRY_CAST(_pg_exact AS DECIMAL(38, 18)) + CASE WHEN _pg_exact % 0.000000000000000001 <> 0 AND NOT pg_op_looks_rounded(a) AND NOT pg_op_looks_rounded(b)
      THEN weir_report_rounding(pg_op_rounding_watch(), sign(_pg_exact)) ELSE 0 END,
    product);

-- Multiplies the integer parts and the fractions separately, because the exact product can have 76 digits.
CREATE MACRO pg_op_long_product(a, b) AS
  invoke(lambda _pg_x, _pg_y, _pg_i, _pg_j:
    CAST(_pg_i * _pg_y + (_pg_x - _pg_i) * _pg_j + pg_op_rounded_fraction((_pg_x - _pg_i) * (_pg_y - _pg_j), a, b) AS DECIMAL(38, 18)),
    a::DECIMAL(38, 18), b::DECIMAL(38, 18), trunc(a)::DECIMAL(20, 0), trunc(b)::DECIMAL(20, 0));

CREATE MACRO pg_op_precise_product(a, b) AS weir_product(a::VARCHAR, b::VARCHAR, pg_op_rounding_watch())::DECIMAL(38, 18);

-- Leaves a small product to weir_product, which refuses it if rounding loses too much of it.
CREATE MACRO pg_op_significant_product(product, a, b) AS
  invoke(lambda _pg_product, _pg_x, _pg_y:
    CASE WHEN abs(_pg_product) < 0.0000000000001 AND _pg_x <> 0 AND _pg_y <> 0 THEN pg_op_precise_product(_pg_x, _pg_y) ELSE _pg_product END,
    product, a, b);

CREATE MACRO pg_op_product_as(tag STRUCT(long BOOL), a, b) AS pg_op_significant_product(pg_op_long_product(a, b), a, b),
  -- pg_op_long_product would round a factor with more than 18 decimal places.
  (tag STRUCT(precise BOOL), a, b) AS pg_op_precise_product(a, b),
  -- DuckDB multiplies short decimals in 18 digits, of which a long fraction leaves too few.
  (tag STRUCT(wide BOOL), a, b) AS a * 1::DECIMAL(19, 0) * b,
  (tag, a, b) AS a * b;

CREATE MACRO pg_op_product_kind(a_type, b_type) AS
  CASE
    WHEN contains(a_type || b_type, 'INTERVAL') THEN 'other'
    WHEN regexp_matches(a_type || b_type, ',(19|[23]\d)\)') THEN 'precise'
    WHEN pg_op_scale(a_type) + pg_op_scale(b_type) > 18 THEN 'long'
    WHEN (a_type || b_type) LIKE '%DECIMAL%' THEN 'wide'
    ELSE 'other' END;

-- Returns "matches" for a pattern of the operands' types, and otherwise "reals" or "doubles" for a floating-point result.
-- No numeric type has a V in its name, unlike INTERVAL and VARCHAR.
CREATE MACRO pg_op_factors_kind(types, type_pattern) AS
  CASE
    WHEN regexp_matches(types, type_pattern) THEN 'matches'
    WHEN types = 'TUPLE(FLOAT, FLOAT)' THEN 'reals'
    WHEN regexp_matches(types, '^TUPLE\((DOUBLE|FLOAT), [^V]*$|^TUPLE\([^V]*, (DOUBLE|FLOAT)\)$') THEN 'doubles'
    ELSE 'other' END;

-- Floats and decimals of a small scale are the usual cases, and the test for them binds much faster than pg_op_product_kind.
CREATE MACRO pg_op_usual_product_as(tag STRUCT(matches BOOL), a, b) AS a * 1::DECIMAL(19, 0) * b,
  (tag STRUCT(reals BOOL), a, b) AS pg_op_checked_product(a * b, a, b),
  (tag STRUCT(doubles BOOL), a, b) AS pg_op_checked_product(a::DOUBLE * b::DOUBLE, a, b),
  (tag, a, b) AS pg_op_product_as(pg_op_tag(pg_op_product_kind(typeof([a]), typeof([b]))), a, b);

CREATE MACRO pg_op_multiply_once(a, b) AS
  invoke(lambda _pg_a, _pg_b:
    pg_op_usual_product_as(pg_op_tag(pg_op_factors_kind(typeof((_pg_a, _pg_b)), '^TUPLE\(DECIMAL\(\d+,\d\), (DECIMAL\(\d+,\d\)|INTEGER|BIGINT)')), _pg_a, _pg_b), a, b);

CREATE MACRO pg_op_multiply_as(tag STRUCT(matches BOOL), a, b) AS pg_op_multiply_once(a, b), (tag, a, b) AS a * b;

CREATE MACRO pg_op_multiply(a, b) AS pg_op_multiply_as(pg_op_tag_if(a * b, '^(FLOAT|DOUBLE)|,([7-9]|\d\d)\)'), a, b);

-- decimal_division is faster, but the digits of its operands and of the result must add up to at most 38.
CREATE MACRO pg_op_decimal_quotient(a, b) AS
  CASE WHEN a = try_cast(a AS DECIMAL(18, 6)) AND b = try_cast(b AS DECIMAL(18, 6)) AND b <> 0
    THEN decimal_division(a::DECIMAL(18, 6), b::DECIMAL(18, 6), 18)::DECIMAL(38, 18)
    ELSE weir_quotient(a::VARCHAR, b::VARCHAR)::DECIMAL(38, 18) END;

CREATE MACRO pg_op_exact_quotient_as(tag STRUCT(matches BOOL), a, b) AS
    CASE WHEN b <> 0 THEN decimal_division(a::DECIMAL(38, 18), b::DECIMAL(19, 0), 18) ELSE weir_quotient(a::VARCHAR, b::VARCHAR)::DECIMAL(38, 18) END,
  (tag, a, b) AS pg_op_decimal_quotient(a, b);

CREATE MACRO pg_op_other_quotient_as(tag STRUCT(matches BOOL), a, b) AS a / b,
  (tag, a, b) AS a // b;

-- Reports a quotient that retains fewer than six significant digits. weir_report_quotient returns 0.
CREATE MACRO pg_op_significant_quotient(quotient, a, b) AS
  invoke(lambda _pg_q:
    _pg_q + CASE WHEN abs(_pg_q) < 0.0000000000001 AND a <> 0 THEN weir_report_quotient(pg_op_rounding_watch(), a::VARCHAR, b::VARCHAR) ELSE 0 END,
    quotient);

-- A short decimal, or an epoch, divided by an integer needs no test of its size.
CREATE MACRO pg_op_quotient_as(tag STRUCT(matches BOOL), a, b) AS
    pg_op_significant_quotient(pg_op_exact_quotient_as(pg_op_tag_if((a, b), '^TUPLE\(DECIMAL\((1?\d,\d|25,6)\), (INTEGER|BIGINT)'), a, b), a, b),
  (tag STRUCT(reals BOOL), a, b) AS pg_op_checked_product(a // b, a, b),
  (tag STRUCT(doubles BOOL), a, b) AS pg_op_divide_doubles(a::DOUBLE, b::DOUBLE),
  (tag, a, b) AS pg_op_other_quotient_as(pg_op_tag_if(a, '^INTERVAL'), a, b);

-- HUGEINT is the type of sum(bigint), which is numeric in PostgreSQL.
CREATE MACRO pg_op_tag_if_numeric(a, b) AS
  pg_op_tag(pg_op_factors_kind(typeof((a, b)), '^TUPLE\((DECIMAL\S*|U?HUGEINT), (DECIMAL|\w*INT\b|U?INTEGER)|^TUPLE\((\w*INT|U?INTEGER), (DECIMAL|U?HUGEINT)'));

CREATE MACRO pg_op_divide_once(a, b) AS
  invoke(lambda _pg_a, _pg_b: pg_op_quotient_as(pg_op_tag_if_numeric(_pg_a, _pg_b), _pg_a, _pg_b), a, b);

CREATE MACRO pg_op_divide_as(tag STRUCT(matches BOOL), a, b) AS pg_op_divide_once(a, b), (tag, a, b) AS a // b;

CREATE MACRO pg_op_divide(a, b) AS pg_op_divide_as(pg_op_tag_if(a * b, '^(DECIMAL|HUGEINT|FLOAT|DOUBLE|INTERVAL)'), a, b);

-- Where the common type of two decimals would need more than 38 digits, DuckDB drops fractional digits. With at most 20
-- integer digits, a decimal has an exact common type with an unbounded one.
CREATE MACRO pg_op_narrowed_as(tag STRUCT(wide BOOL), x) AS cast_to_type(x, pg_op_null(pg_op_narrow_type(pg_op_type(x)))),
  (tag, x) AS x;

CREATE MACRO pg_op_narrowed_kind(type_name) AS
  CASE WHEN type_name LIKE 'DECIMAL%)' AND pg_op_width(type_name) - pg_op_scale(type_name) > 20 THEN 'wide' ELSE 'other' END;

CREATE MACRO pg_op_narrow_once(x) AS invoke(lambda _pg_x: pg_op_narrowed_as(pg_op_tag(pg_op_narrowed_kind(pg_op_type(_pg_x))), _pg_x), x);

CREATE MACRO pg_op_narrow_as(tag STRUCT(matches BOOL), x) AS pg_op_narrow_once(x), (tag, x) AS x;

CREATE MACRO pg_op_narrow(x) AS pg_op_narrow_as(pg_op_tag_if(x, '^DECIMAL\([23]\d,'), x);

-- Numbers

-- PostgreSQL converts a float to numeric through its first 15 digits, or 6 for a real.
CREATE MACRO pg_op_digits_as(tag STRUCT("double" BOOL), x) AS printf('%.15g', x),
  (tag STRUCT("float" BOOL), x) AS printf('%.6g', x::DOUBLE),
  (tag, x) AS x;

CREATE MACRO pg_op_digits(x) AS
  invoke(lambda _pg_x: pg_op_digits_as(pg_op_tag(regexp_replace(pg_op_type(_pg_x), '\W', '_', 'g')), _pg_x), x);

CREATE MACRO pg_op_digits_list(x) AS list_transform(x, lambda _pg_float: pg_op_digits(_pg_float));

CREATE MACRO pg_op_digits_matrix(x) AS list_transform(x, lambda _pg_row: pg_op_digits_list(_pg_row));

CREATE MACRO pg_op_digits_cube(x) AS list_transform(x, lambda _pg_plane: pg_op_digits_matrix(_pg_plane));

-- An array of PostgreSQL has at most six dimensions.
CREATE MACRO pg_op_digits_each_as(tag STRUCT(depth1 BOOL), x) AS pg_op_digits_list(x),
  (tag STRUCT(depth2 BOOL), x) AS pg_op_digits_matrix(x),
  (tag STRUCT(depth3 BOOL), x) AS pg_op_digits_cube(x),
  (tag STRUCT(depth4 BOOL), x) AS list_transform(x, lambda _pg_3: pg_op_digits_cube(_pg_3)),
  (tag STRUCT(depth5 BOOL), x) AS list_transform(x, lambda _pg_4: list_transform(_pg_4, lambda _pg_3: pg_op_digits_cube(_pg_3))),
  (tag STRUCT(depth6 BOOL), x) AS
    list_transform(x, lambda _pg_5: list_transform(_pg_5, lambda _pg_4: list_transform(_pg_4, lambda _pg_3: pg_op_digits_cube(_pg_3)))),
  (tag, x) AS x;

CREATE MACRO pg_op_digits_each_kind(type_name) AS
  CASE WHEN regexp_matches(type_name, '^(DOUBLE|FLOAT)\[') THEN 'depth' || (len(string_split(type_name, '[')) - 1) ELSE 'other' END;

CREATE MACRO pg_op_digits_each(x) AS
  invoke(lambda _pg_floats: pg_op_digits_each_as(pg_op_tag(pg_op_digits_each_kind(pg_op_type(_pg_floats))), _pg_floats), x);

CREATE MACRO pg_op_numeric(x) AS CAST(pg_op_digits(x) AS DECIMAL(38, 18));

-- Returns a value that is about to become unbounded, and reports if that changes it. See NumericPlaces for the places.
CREATE MACRO pg_op_watched_text(x, written, places) AS
  invoke(lambda _pg_number, _pg_text:
    CASE WHEN CASE WHEN strlen(_pg_text) > 19 OR contains(_pg_text, 'e-') OR contains(_pg_text, 'E-')
      THEN weir_report_places(pg_op_rounding_watch(), _pg_text, places) ELSE 0 END = 0 THEN _pg_number END,
    x, written);

CREATE MACRO pg_op_watched_as(tag STRUCT(list BOOL), x, places) AS
    list_transform(x, lambda _pg_element: pg_op_watched_text(_pg_element, _pg_element::VARCHAR, places)),
  (tag STRUCT(single BOOL), x, places) AS pg_op_watched_text(x, x::VARCHAR, places), (tag, x, places) AS x;

CREATE MACRO pg_op_watched_kind(type_name) AS
  CASE
    WHEN NOT regexp_matches(type_name, '^(VARCHAR|JSON|DOUBLE|FLOAT|DECIMAL\(\d+,(19|[23]\d)\))') THEN 'other'
    WHEN type_name LIKE '%]' THEN 'list'
    ELSE 'single' END;

CREATE MACRO pg_op_watched(x, places) AS
  invoke(lambda _pg_input: pg_op_watched_as(pg_op_tag(pg_op_watched_kind(pg_op_type(_pg_input))), _pg_input, places), x);

-- Combines pg_op_digits and pg_op_watched for a value that is known to be a double, and binds much faster.
CREATE MACRO pg_op_watched_doubles(x, places) AS
  invoke(lambda _pg_x:
    CASE WHEN CASE WHEN abs(_pg_x) < 1e-4 AND _pg_x <> 0
      THEN weir_report_places(pg_op_rounding_watch(), printf('%.15g', _pg_x), places) ELSE 0 END = 0 THEN printf('%.15g', _pg_x) END,
    x);

-- Like pg_op_numeric, but a decimal with more decimal places retains them.
CREATE MACRO pg_op_exact_as(tag STRUCT(matches BOOL), x) AS cast_to_type(x, pg_op_null(pg_op_narrow_type(pg_op_type(x)))),
  (tag, x) AS pg_op_numeric(x);

CREATE MACRO pg_op_exact(x) AS invoke(lambda _pg_value: pg_op_exact_as(pg_op_tag_if(_pg_value, ',(19|[23]\d)\)\[\]$'), _pg_value), x);

CREATE MACRO pg_op_unbounded_as(tag STRUCT(matches BOOL), x) AS x::DECIMAL(38, 18), (tag, x) AS x;

CREATE MACRO pg_op_unbounded(x) AS invoke(lambda _pg_x: pg_op_unbounded_as(pg_op_tag_if(_pg_x, '^(DECIMAL\(\d+,(\d|1[0-8])\)|HUGEINT)\[\]$'), _pg_x), x);

-- The type of a column that starts a recursion, if a term of the step may have more decimal places; otherwise NULL.
CREATE MACRO pg_op_changed_type(x, term) AS
  CASE WHEN typeof([term]) NOT IN (typeof([x]), 'INTEGER[]', 'BIGINT[]') THEN regexp_extract(typeof([x]), '^(DECIMAL\S*|HUGEINT)') END;

-- Makes a column that starts a recursion unbounded, unless it has over 20 integer digits and its type is not in the tag.
CREATE MACRO pg_op_anchor_kind(type_name, changed) AS
  CASE
    WHEN (type_name = 'HUGEINT' OR pg_op_narrowed_kind(type_name) = 'wide') AND NOT contains(changed, type_name) THEN 'other'
    WHEN regexp_matches(type_name, '^(DECIMAL\(\d+,(\d|1[0-8])\)|HUGEINT)$') THEN 'matches'
    ELSE 'other' END;

CREATE MACRO pg_op_anchor(x, changed) AS
  invoke(lambda _pg_x, _pg_tag: pg_op_unbounded_as(pg_op_tag(pg_op_anchor_kind(pg_op_type(_pg_x), typeof(_pg_tag))), _pg_x), x, changed);

-- The argument of ceil, floor, round or trunc, which PostgreSQL defines only for double precision and numeric.
CREATE MACRO pg_op_fractional(x) AS
  replace_type(
    replace_type(replace_type(replace_type(pg_op_widen(x), NULL::SMALLINT, NULL::DOUBLE), NULL::INTEGER, NULL::DOUBLE),
      NULL::BIGINT, NULL::DOUBLE),
    NULL::HUGEINT, NULL::DECIMAL(38, 0));

CREATE MACRO pg_op_round_as(tag STRUCT(matches BOOL), x) AS CASE WHEN abs(x - trunc(x)) = 0.5 THEN 2 * round(x / 2) ELSE round(x) END,
  (tag, x) AS round(x)::DECIMAL(20, 0);

CREATE MACRO pg_op_round(x) AS invoke(lambda _pg_x: pg_op_round_as(pg_op_tag_if(_pg_x, '^DOUBLE'), _pg_x), pg_op_fractional(x));

CREATE MACRO pg_op_sign(x) AS invoke(lambda _pg_x: cast_to_type(sign(_pg_x), round(_pg_x * 1)), pg_op_fractional(x));

-- Converts a result that was computed in double precision, and reports it like pg_op_significant_quotient.
CREATE MACRO pg_op_significant_numeric(x) AS
  invoke(lambda _pg_d: printf('%.15g', _pg_d)::DECIMAL(38, 18)
    + CASE WHEN abs(_pg_d) < 1e-13 AND _pg_d <> 0 THEN weir_report_quotient(pg_op_rounding_watch(), printf('%.15g', _pg_d), '1') ELSE 0 END, x);

CREATE MACRO pg_op_power_as(tag STRUCT(matches BOOL), a, b) AS pg_op_significant_numeric(weir_power(a, b)),
  (tag, a, b) AS weir_power(a, b);

CREATE MACRO pg_op_power(a, b) AS
  invoke(lambda _pg_a, _pg_b: pg_op_power_as(pg_op_tag_if_numeric(_pg_a, _pg_b), _pg_a, _pg_b), a, b);

-- Aggregates. DuckDB removes an aggregate of which only the type is used.

-- The common type with BIGINT widens an integer, and a decimal to 19 integer digits. The addition gives a decimal one more.
CREATE MACRO pg_op_sum(total, sample) AS
  cast_to_type(total, coalesce(replace_type(sample, NULL::BIGINT, NULL::HUGEINT), 0::BIGINT) + 0);

-- The divisor is a count, so this needs fewer tests of types than pg_op_divide_once.
CREATE MACRO pg_op_average_as(tag STRUCT(matches BOOL), total, n) AS total / n,
  (tag, total, n) AS pg_op_significant_quotient(pg_op_decimal_quotient(total, n), total, n);

CREATE MACRO pg_op_average(total, n) AS
  invoke(lambda _pg_a, _pg_b: pg_op_average_as(pg_op_tag_if(_pg_a, '^DOUBLE'), _pg_a, _pg_b), total, n);

-- DuckDB has no sum of intervals, so their list is added up instead.
CREATE MACRO pg_op_summand(x) AS replace_type(x, NULL::INTERVAL, NULL::DOUBLE);

CREATE MACRO pg_op_interval_total(spans) AS
  invoke(lambda _pg_spans: CASE WHEN len(_pg_spans) > 0 THEN list_reduce(_pg_spans, lambda _pg_a, _pg_b: _pg_a + _pg_b) END,
    list_filter(spans::INTERVAL[], lambda _pg_span: _pg_span IS NOT NULL));

CREATE MACRO pg_op_total_type(total, inputs) AS
  pg_op_null(CASE WHEN typeof(inputs) = 'INTERVAL[]' THEN 'INTERVAL' ELSE pg_op_type(total) END);

CREATE MACRO pg_op_total(total, inputs) AS
  CASE WHEN typeof(inputs) = 'INTERVAL[]' THEN cast_to_type(pg_op_interval_total(inputs), pg_op_total_type(total, inputs))
    ELSE cast_to_type(total, pg_op_total_type(total, inputs)) END;

-- The result of string_agg, and its separator if that is a literal such as '\x0d0a'.
CREATE MACRO pg_op_joined(joined, sample) AS
  cast_to_type(joined, pg_op_null(CASE WHEN pg_op_type(sample) = 'BLOB' THEN 'BLOB' ELSE 'VARCHAR' END));

CREATE MACRO pg_op_separator(written, x) AS CASE WHEN pg_op_type(x) = 'BLOB' THEN unhex(written[3:])::VARCHAR ELSE written END;

-- The variance or deviation of exact numbers is a numeric.
CREATE MACRO pg_op_statistic_as(tag STRUCT(matches BOOL), x) AS x, (tag, x) AS pg_op_significant_numeric(x);

CREATE MACRO pg_op_statistic(x, sample) AS
  invoke(lambda _pg_x, _pg_tag: pg_op_statistic_as(_pg_tag, _pg_x), x, pg_op_tag_if(sample, '^(DOUBLE|FLOAT)'));

-- percentile_cont interpolates in double precision, whereas DuckDB would round to the scale of a decimal.
CREATE MACRO pg_op_continuous_as(tag STRUCT(matches BOOL), x) AS x::DOUBLE, (tag, x) AS x;

CREATE MACRO pg_op_continuous(x) AS invoke(lambda _pg_x: pg_op_continuous_as(pg_op_tag_if(_pg_x, '^(DECIMAL|FLOAT)'), _pg_x), x);

-- Text

-- Converts DuckDB's shortest form of a float, which has no exponent below 1e16.
CREATE MACRO pg_op_float_text(x, written, exponent_from) AS
  CASE
    WHEN isnan(x) THEN 'NaN'
    WHEN isinf(x) THEN replace(written, 'inf', 'Infinity')
    WHEN abs(x) < exponent_from OR contains(written, 'e') THEN regexp_replace(written, '\.0$', '')
    ELSE rtrim(regexp_replace(rtrim(replace(written, '.', ''), '0'), '\d', '\0.'), '.')
      || printf('e+%02d', strpos(ltrim(written, '-'), '.') - 2)
  END;

CREATE MACRO pg_op_interval_field(amount, unit, after_negative) AS
  CASE WHEN amount <> 0 THEN
    CASE WHEN after_negative AND amount > 0 THEN '+' ELSE '' END || amount || ' ' || unit || CASE WHEN amount = 1 THEN '' ELSE 's' END
  END;

CREATE MACRO pg_op_interval_text(x) AS
  invoke(lambda _pg_years, _pg_months, _pg_days, _pg_micros:
    CASE WHEN _pg_years IS NOT NULL THEN concat_ws(' ',
      pg_op_interval_field(_pg_years, 'year', false),
      pg_op_interval_field(_pg_months, 'mon', false),
      pg_op_interval_field(_pg_days, 'day', _pg_years < 0 OR _pg_months < 0),
      CASE WHEN _pg_micros <> 0 OR (_pg_years = 0 AND _pg_months = 0 AND _pg_days = 0) THEN
        CASE WHEN _pg_micros > 0 AND coalesce(nullif(_pg_days, 0), _pg_years + _pg_months) < 0 THEN '+' ELSE '' END
          || to_microseconds(_pg_micros)::VARCHAR
      END)
    END,
    year(x), month(x), day(x), (hour(x) * 60 + minute(x)) * 60000000 + microsecond(x));

CREATE MACRO pg_op_scalar_text_as(tag STRUCT("double" BOOL), x) AS pg_op_float_text(x, x::VARCHAR, 1e15),
  (tag STRUCT("float" BOOL), x) AS pg_op_float_text(x, x::VARCHAR, 1e6),
  (tag STRUCT("interval" BOOL), x) AS pg_op_interval_text(x),
  (tag STRUCT(blob BOOL), x) AS '\x' || lower(hex(x)),
  (tag STRUCT(decimal_38_18_ BOOL), x) AS rtrim(rtrim(x::VARCHAR, '0'), '.'),
  (tag STRUCT(nested BOOL), x) AS
    CASE WHEN x IS NOT NULL THEN weir_error('0A000', 'a row, a map or an array of three dimensions cannot be converted to text') END::VARCHAR,
  -- DuckDB omits the zero before the point if the type has no integer digits.
  (tag STRUCT(fraction BOOL), x) AS regexp_replace(x::VARCHAR, '^(-?)\.', '\10.'),
  (tag, x) AS x::VARCHAR;

CREATE MACRO pg_op_scalar_kind(type_name) AS
  CASE
    WHEN regexp_matches(type_name, '^(STRUCT|TUPLE|MAP)|\]$') THEN 'nested'
    WHEN type_name LIKE 'DECIMAL%' AND pg_op_width(type_name) = pg_op_scale(type_name) THEN 'fraction'
    ELSE regexp_replace(type_name, '\W', '_', 'g') END;

CREATE MACRO pg_op_scalar_text(x) AS pg_op_scalar_text_as(pg_op_tag(pg_op_scalar_kind(pg_op_type(x))), x);

CREATE MACRO pg_op_element_text(x) AS
  invoke(lambda _pg_text:
    CASE
      WHEN _pg_text IS NULL THEN 'NULL'
      WHEN regexp_matches(_pg_text, '(?i)^(null)?$|[{}",\\\s\v]') THEN '"' || regexp_replace(_pg_text, '["\\]', '\\\0', 'g') || '"'
      ELSE _pg_text
    END,
    CASE WHEN pg_op_type(x) = 'BOOLEAN' THEN left(x::VARCHAR, 1) ELSE pg_op_scalar_text(x) END);

CREATE MACRO pg_op_braces(texts) AS
  invoke(lambda _pg_texts: CASE WHEN len(_pg_texts) = 0 THEN '{}' ELSE '{' || list_aggr(_pg_texts, 'string_agg', ',') || '}' END, texts);

CREATE MACRO pg_op_array_text(x) AS pg_op_braces(list_transform(x, lambda _pg_element: pg_op_element_text(_pg_element)));

CREATE MACRO pg_op_text_as(tag STRUCT(matrix BOOL), x) AS pg_op_braces(list_transform(x, lambda _pg_row: pg_op_array_text(_pg_row))),
  (tag STRUCT(list BOOL), x) AS pg_op_array_text(x),
  (tag STRUCT(plain BOOL), x) AS x::VARCHAR,
  (tag, x) AS pg_op_scalar_text(x);

CREATE MACRO pg_op_text_kind(type_name) AS
  CASE
    WHEN type_name IN ('VARCHAR', 'INTEGER', 'BIGINT') THEN 'plain'
    WHEN type_name LIKE '%[][]' THEN 'matrix'
    WHEN type_name LIKE '%]' THEN 'list'
    ELSE 'other' END;

CREATE MACRO pg_op_text(x) AS invoke(lambda _pg_value: pg_op_text_as(pg_op_tag(pg_op_text_kind(pg_op_type(_pg_value))), _pg_value), x);

-- The operand of a cast to an array of text.
CREATE MACRO pg_op_texts_as(tag STRUCT(matches BOOL), x) AS list_transform(x, lambda _pg_element: pg_op_scalar_text(_pg_element)),
  (tag, x) AS x;

CREATE MACRO pg_op_texts(x) AS
  invoke(lambda _pg_x: pg_op_texts_as(pg_op_tag_if(_pg_x, '^(DOUBLE|FLOAT|INTERVAL|BLOB|DECIMAL[^[]*)\[\]\[\]$'), _pg_x), x);

CREATE MACRO pg_op_left_each(x, n) AS list_transform(x, lambda _pg_element: left(_pg_element, n));

CREATE MACRO pg_op_length_as(tag STRUCT(matches BOOL), x) AS octet_length(x), (tag, x) AS length(x);

CREATE MACRO pg_op_length(x) AS invoke(lambda _pg_x: pg_op_length_as(pg_op_tag_if(_pg_x, '^BLOB\[\]$'), _pg_x), x)::INTEGER;

CREATE MACRO pg_op_padded(x, n) AS rpad(x, n, ' ');

CREATE MACRO pg_op_schema(x) AS CASE x WHEN 'default' THEN 'public' ELSE x END;

CREATE MACRO pg_op_schemas(x, implicit) AS
  CASE WHEN implicit::BOOLEAN THEN ['pg_catalog', pg_op_schema(x)] ELSE [pg_op_schema(x)] END;

CREATE MACRO pg_op_unpadded(x, n) AS
  invoke(lambda _pg_x:
    CASE WHEN length(_pg_x) < n
      THEN weir_raise('0A000', '"' || _pg_x || '" cannot be padded to char(' || n || ') here: cast it to varchar, or use rpad') ELSE _pg_x END, x);

-- The operand of a cast to an integer type. DuckDB would round '2.5'.
CREATE MACRO pg_op_integer_as(tag STRUCT(matches BOOL), x) AS
    CASE WHEN NOT regexp_matches(x, '^\s*[+-]?\d+\s*$') THEN weir_raise('22P02', 'invalid input syntax for type integer: "' || x || '"') ELSE x END,
  -- DuckDB would round a JSON number as a float.
  (tag, x) AS replace_type(x, NULL::JSON, NULL::DECIMAL(38, 18));

CREATE MACRO pg_op_integer(x) AS invoke(lambda _pg_x: pg_op_integer_as(pg_op_tag_if(_pg_x, '^VARCHAR\[\]$'), _pg_x), x);

CREATE MACRO pg_op_boolean_as(tag STRUCT(matches BOOL), x) AS
    CASE
      WHEN regexp_matches(x, '(?i)^\s*(t|tr|tru|true|y|ye|yes|on|1)\s*$') THEN true
      WHEN regexp_matches(x, '(?i)^\s*(f|fa|fal|fals|false|n|no|of|off|0)\s*$') THEN false
      WHEN x IS NOT NULL THEN weir_raise('22P02', 'invalid input syntax for type boolean: "' || x || '"')::BOOLEAN
    END,
  (tag, x) AS x::BOOLEAN;

CREATE MACRO pg_op_boolean(x) AS invoke(lambda _pg_x: pg_op_boolean_as(pg_op_tag_if(_pg_x, '^VARCHAR\[\]$'), _pg_x), x);

CREATE MACRO pg_op_bytea_as(tag STRUCT(matches BOOL), x) AS
    CASE
      WHEN regexp_matches(x, '^\\x(\s*[[:xdigit:]]{2})*\s*$') THEN unhex(regexp_replace(x[3:], '\s', '', 'g'))
      WHEN regexp_matches(x, '^([^\\]|\\\\)*$') THEN encode(replace(x, '\\', '\'))
      WHEN x IS NOT NULL THEN weir_raise('22P02', 'invalid input syntax for type bytea: use the hex format, as in \xdead')::BLOB
    END,
  (tag, x) AS x::BLOB;

CREATE MACRO pg_op_bytea(x) AS invoke(lambda _pg_x: pg_op_bytea_as(pg_op_tag_if(_pg_x, '^VARCHAR\[\]$'), _pg_x), x);

CREATE MACRO pg_op_concat_as(tag STRUCT(lists BOOL), a, b) AS CASE WHEN a IS NOT NULL OR b IS NOT NULL THEN list_concat(a, b) END,
  (tag STRUCT(append BOOL), a, b) AS list_concat(a, [b]),
  (tag STRUCT(prepend BOOL), a, b) AS list_concat([a], b),
  (tag STRUCT(bytes BOOL), a, b) AS pg_op_bytea(a) || pg_op_bytea(b),
  (tag STRUCT(documents BOOL), a, b) AS pg_op_json_concat(a, b),
  (tag STRUCT(mixed BOOL), a, b) AS
    CASE WHEN a IS NOT NULL AND b IS NOT NULL THEN
      weir_error('0A000', 'the operator || cannot combine JSON with another type: cast both operands to jsonb or to text') END::VARCHAR,
  (tag, a, b) AS pg_op_text(a) || pg_op_text(b);

CREATE MACRO pg_op_dimensions(type_name) AS length(regexp_extract(type_name, '(\[\])*$')) // 2;

CREATE MACRO pg_op_concat_kind(a_type, b_type) AS
  CASE
    WHEN a_type LIKE '%]' OR b_type LIKE '%]' THEN
      CASE
        WHEN '"NULL"' IN (a_type, b_type) OR pg_op_dimensions(a_type) = pg_op_dimensions(b_type) THEN 'lists'
        WHEN pg_op_dimensions(a_type) > pg_op_dimensions(b_type) THEN 'append'
        ELSE 'prepend'
      END
    WHEN 'BLOB' IN (a_type, b_type) THEN 'bytes'
    WHEN a_type = 'JSON' AND b_type = 'JSON' THEN 'documents'
    WHEN 'JSON' IN (a_type, b_type) THEN 'mixed'
    ELSE 'other' END;

-- Two strings are the usual case, and this test for it binds much faster than pg_op_concat_kind.
CREATE MACRO pg_op_concat_strings_as(tag STRUCT(matches BOOL), a, b) AS a || b,
  (tag, a, b) AS pg_op_concat_as(pg_op_tag(pg_op_concat_kind(pg_op_type(a), pg_op_type(b))), a, b);

CREATE MACRO pg_op_concat(a, b) AS
  invoke(lambda _pg_a, _pg_b:
    pg_op_concat_strings_as(pg_op_tag_if((_pg_a, _pg_b), '^TUPLE\(VARCHAR, VARCHAR\)'), _pg_a, _pg_b), a, b);

-- A literal such as '{a}', which is an array if the other operand is an array, and text otherwise.
CREATE MACRO pg_op_literal_as(tag STRUCT(matches BOOL), written, elements, other) AS cast_to_type(elements, other),
  (tag, written, elements, other) AS pg_op_document_or_text_as(pg_op_tag_if(other, '^JSON'), written);

CREATE MACRO pg_op_literal(written, elements, other) AS
  invoke(lambda _pg_other: pg_op_literal_as(pg_op_tag_if(_pg_other, '\]\[\]$'), written, elements, _pg_other), pg_op_null_like(other));

-- A literal such as '1.5', which DuckDB would round to the scale of a decimal that it is compared with.
CREATE MACRO pg_op_number_as(tag STRUCT(matches BOOL), written, number, other) AS
    CASE WHEN typeof(other) IN ('SMALLINT', 'INTEGER', 'BIGINT')
      THEN weir_error('22P02', 'invalid input syntax for type integer: "' || written || '": write the number without quotes') ELSE number END,
  (tag, written, number, other) AS cast_to_type(written, other);

CREATE MACRO pg_op_number(written, number, other) AS
  invoke(lambda _pg_other: pg_op_number_as(pg_op_tag_if(_pg_other, '^(DECIMAL|INTEGER|\w+INT\b)'), written, number, _pg_other), pg_op_null_like(other));

-- A literal such as '10', for which the decimal in another row of its column may be too narrow.
CREATE MACRO pg_op_decimal_literal(written, number, other) AS
  invoke(lambda _pg_other: pg_op_number_as(pg_op_tag_if(_pg_other, '^DECIMAL[^[]*\[\]$'), written, number, _pg_other), pg_op_null_like(other));

-- A literal such as '\x00ff', of which DuckDB would read only the first byte as hexadecimal.
CREATE MACRO pg_op_bytes_literal(written, other) AS
  pg_op_as_type_of(CASE WHEN pg_op_type(other) = 'BLOB' THEN pg_op_bytea(written)::VARCHAR ELSE written END, other);

-- A literal such as '01/02/03', with its ISO forms for the types without and with a time zone.
CREATE MACRO pg_op_time_literal(written, plain, zoned, other) AS
  invoke(lambda _pg_other:
    CASE
      WHEN pg_op_type(_pg_other) LIKE 'TIME%ZONE' THEN cast_to_type(zoned, _pg_other)
      WHEN regexp_matches(pg_op_type(_pg_other), '^(DATE|TIME)') THEN cast_to_type(plain, _pg_other)
      ELSE cast_to_type(written, _pg_other)
    END, pg_op_null_like(other));

CREATE MACRO pg_op_as_type_of(written, other) AS cast_to_type(written, pg_op_null_like(other));

-- The value of a request's filter, which may be an enum's label or an interval in ISO 8601.
CREATE MACRO pg_op_filter_value(written, other) AS
  pg_op_as_type_of(CASE WHEN pg_op_type(other) = 'INTERVAL' THEN coalesce(weir_interval_text(written), written) ELSE written END, other);

-- Arrays

CREATE MACRO pg_op_elements_as(tag STRUCT(matches BOOL), x) AS flatten(x), (tag, x) AS x;

CREATE MACRO pg_op_elements(x) AS invoke(lambda _pg_x: pg_op_elements_as(pg_op_tag_if(_pg_x, '\[\]\[\]\[\]$'), _pg_x), x);

-- DuckDB counts a negative subscript from the end.
CREATE MACRO pg_op_subscript(n) AS
  invoke(lambda _pg_n: CASE WHEN try_cast(_pg_n AS BIGINT) < 0 AND pg_op_type(_pg_n) <> 'VARCHAR' THEN cast_to_type(0, _pg_n) ELSE _pg_n END, n);

CREATE MACRO pg_op_element_as(tag STRUCT(document BOOL), x, n) AS pg_json_path(x, [n::VARCHAR]),
  (tag STRUCT(list BOOL), x, n) AS x[CASE WHEN n > 0 THEN n END],
  (tag STRUCT(string BOOL), x, n) AS weir_raise('42804', 'cannot subscript the string "' || x || '": use substr'),
  (tag, x, n) AS x[n];

CREATE MACRO pg_op_element_kind(type_name) AS
  CASE WHEN type_name LIKE '%]' THEN 'list' WHEN type_name = 'JSON' THEN 'document' WHEN type_name = 'VARCHAR' THEN 'string' ELSE 'other' END;

CREATE MACRO pg_op_element(x, n) AS
  invoke(lambda _pg_x, _pg_n: pg_op_element_as(pg_op_tag(pg_op_element_kind(pg_op_type(_pg_x))), _pg_x, _pg_n), x, n);

-- With fewer subscripts than the array has dimensions, the result is NULL.
CREATE MACRO pg_op_last_element_as(tag STRUCT(matches BOOL), x, n) AS x[0][0], (tag, x, n) AS pg_op_element(x, n);

CREATE MACRO pg_op_last_element(x, n) AS
  invoke(lambda _pg_array, _pg_index: pg_op_last_element_as(pg_op_tag_if(_pg_array, '\[\]\[\]\[\]$'), _pg_array, _pg_index), x, n);

-- The operator @>. No array contains NULL.
CREATE MACRO pg_op_contains_as(tag STRUCT(matches BOOL), a, b) AS pg_op_json_contains(a, b),
  (tag, a, b) AS CASE WHEN a IS NOT NULL THEN list_has_all(a, b) AND list_count(b) = len(b) END;

CREATE MACRO pg_op_contains(a, b) AS
  invoke(lambda _pg_a, _pg_b: pg_op_contains_as(pg_op_tag_if((_pg_a, _pg_b), '^TUPLE\(JSON,|, JSON\)\[\]$'), _pg_a, _pg_b),
    pg_op_elements(a), pg_op_elements(b));

-- ANY over the results of a comparison with each element of an array.
CREATE MACRO pg_op_any(results) AS
  invoke(lambda _pg_results:
    CASE WHEN list_contains(_pg_results, true) THEN true WHEN list_count(_pg_results) = len(_pg_results) THEN false END, results);

CREATE MACRO pg_op_all(results) AS NOT pg_op_any(list_transform(results, lambda _pg_result: NOT _pg_result));

CREATE MACRO pg_op_like_each(x, patterns) AS
  invoke(lambda _pg_x, _pg_patterns: list_transform(_pg_patterns, lambda _pg_pattern: like_escape(_pg_x, _pg_pattern, '\')), x, patterns::VARCHAR[]);

CREATE MACRO pg_op_ilike_each(x, patterns) AS
  invoke(lambda _pg_x, _pg_patterns: list_transform(_pg_patterns, lambda _pg_pattern: ilike_escape(_pg_x, _pg_pattern, '\')), x, patterns::VARCHAR[]);

CREATE MACRO pg_op_match_each(x, patterns, flags) AS
  invoke(lambda _pg_x, _pg_patterns:
    list_transform(_pg_patterns, lambda _pg_pattern: regexp_like(_pg_x, _pg_pattern, flags)), x, patterns::VARCHAR[]);

-- Rows

CREATE MACRO pg_op_not_row(x) AS
  CASE WHEN pg_op_type(x) LIKE 'STRUCT%)'
    THEN weir_error('0A000', 'a whole row cannot be counted or tested for NULL: write table.column') ELSE x END;

-- A row of only NULLs may be one that an outer join added, which is NULL itself in PostgreSQL.
CREATE MACRO pg_op_present_row(x) AS
  CASE WHEN pg_op_type(x) LIKE 'STRUCT%)' AND regexp_full_match(to_json(x)::VARCHAR, '\{("([^"\\]|\\.)*":null,?)*\}')
    THEN weir_error('0A000', 'a whole row of an outer join has only NULLs in ' || to_json(x)::VARCHAR
      || ': skip missing rows with FILTER (WHERE t.id IS NOT NULL) or CASE') ELSE x END;

-- A column of USING, whose name the rows of the tables that are joined later must not have.
CREATE MACRO pg_op_join_column(x, name, later) AS
  CASE WHEN regexp_matches(typeof(later), '(?i)(STRUCT\(|, )"?' || regexp_escape(name) || '"? ')
    THEN weir_error('0A000', '* cannot return both the join column "' || name || '" and another of that name: list the columns') ELSE x END;

-- Series

CREATE MACRO pg_op_step(step, zero) AS CASE WHEN step = zero THEN weir_error('22023', 'step size cannot equal zero') ELSE step END;

CREATE MACRO pg_op_series_as(tag STRUCT(decimals BOOL), low, high, step) AS
    list_transform(generate_series(0, floor(pg_op_decimal_quotient(high - low, pg_op_step(step, 0)))::BIGINT), lambda _pg_n: low + _pg_n * step),
  (tag STRUCT(instants BOOL), low, high, step) AS
    generate_series(low::TIMESTAMPTZ, high::TIMESTAMPTZ, pg_op_step(step::INTERVAL, INTERVAL 0 DAY)),
  (tag STRUCT(timestamps BOOL), low, high, step) AS
    generate_series(low::TIMESTAMP, high::TIMESTAMP, pg_op_step(step::INTERVAL, INTERVAL 0 DAY)),
  (tag, low, high, step) AS cast_to_type(generate_series(low, high, pg_op_step(step, 0)), [low, high, step, 0::INTEGER]);

CREATE MACRO pg_op_series_kind(types) AS
  CASE
    WHEN types LIKE '%WITH TIME ZONE%' THEN 'instants'
    WHEN types LIKE '%TIMESTAMP%' THEN 'timestamps'
    WHEN regexp_matches(types, 'DATE|INTERVAL') THEN 'instants'
    WHEN regexp_matches(types, 'DECIMAL|HUGEINT') THEN 'decimals'
    ELSE 'other' END;

CREATE MACRO pg_op_series(low, high, step) AS
  invoke(lambda _pg_low, _pg_high, _pg_step:
    pg_op_series_as(pg_op_tag(pg_op_series_kind(pg_op_type(_pg_low) || pg_op_type(_pg_high) || pg_op_type(_pg_step))), _pg_low, _pg_high, _pg_step),
    low, high, step);

-- Unlike pg_op_series, it builds no list.
CREATE MACRO pg_op_integer_series(low, high, step) AS TABLE
  SELECT cast_to_type(_pg_n, coalesce(low, high, step, 0::INTEGER)) AS generate_series
  FROM generate_series(low, high, pg_op_step(step, 0)) AS _pg_series(_pg_n);

-- Dates and times

-- PostgreSQL resolves a date to timestamptz where a function accepts both kinds of timestamp.
CREATE MACRO pg_op_moment(x) AS replace_type(x, NULL::DATE, NULL::TIMESTAMPTZ);

-- DuckDB has no cast from timestamptz to time.
CREATE MACRO pg_op_local(x) AS replace_type(x, NULL::TIMESTAMPTZ, NULL::TIMESTAMP);

-- DuckDB cuts off a fraction of a microsecond. It reads 24:00:00 as the end of the day.
CREATE MACRO pg_op_rounded_text(x) AS
  invoke(lambda _pg_time:
    replace(x, _pg_time, to_microseconds(epoch_us(split_part(_pg_time, '.', 1)::TIME)
      + round_even(('.' || split_part(_pg_time, '.', 2))::DOUBLE * 1e6, 0)::BIGINT)::VARCHAR),
    regexp_extract(x, '\d+:\d+:\d+\.\d+'));

-- The operand of a cast to a date or timestamp. DuckDB would misread 01/02/03 and abbreviations of time zones.
CREATE MACRO pg_op_iso_text_as(tag STRUCT(matches BOOL), x) AS
    CASE WHEN regexp_matches(x, '^\s*\d\d?[-/ ]|\d\s+[A-Za-z]{2,4}([+-][\d:]+)?$') AND NOT regexp_matches(x, '(?i)(UTC|GMT)$')
      THEN weir_raise('22007', 'the date "' || x || '" is not in the ISO format: use to_date or to_timestamp')
      WHEN regexp_matches(x, '\d:\d+:\d+\.\d{6}[5-9]') THEN pg_op_rounded_text(x) ELSE x END,
  (tag, x) AS x;

CREATE MACRO pg_op_iso_once(x) AS invoke(lambda _pg_x: pg_op_iso_text_as(pg_op_tag_if(_pg_x, '^VARCHAR\[\]$'), _pg_x), x);

CREATE MACRO pg_op_iso_as(tag STRUCT(matches BOOL), x) AS pg_op_iso_once(x), (tag, x) AS x;

CREATE MACRO pg_op_iso(x) AS pg_op_iso_as(pg_op_tag_if(x, '^VARCHAR'), x);

-- DuckDB counts a year 0, rounds a decade towards it, and counts the quarters of a negative interval down from 1.
CREATE MACRO pg_op_part(field, x) AS
  invoke(lambda _pg_part:
    CASE
      WHEN typeof(x) = 'INTERVAL' THEN
        _pg_part - CASE WHEN field ILIKE 'q%' AND date_trunc('month', try_cast(x AS INTERVAL)) < INTERVAL '0 days' THEN 2 ELSE 0 END
      WHEN regexp_matches(field, '(?i)^(iso)?y') AND _pg_part <= 0 THEN _pg_part - 1
      WHEN field ILIKE 'dec%' AND year(try_cast(x AS DATE)) % 10 < 0 THEN _pg_part - 1
      ELSE _pg_part
    END, date_part(field, x));

CREATE MACRO pg_op_part_once(field, x) AS invoke(lambda _pg_x: pg_op_part(field, _pg_x), x);

-- DuckDB returns NULL for a field of infinity. The second operand of coalesce is evaluated only then, or for NULL.
CREATE MACRO pg_op_finite(part, x) AS
  coalesce(part, weir_raise('22003', 'extract cannot return ' || x::VARCHAR || ' as a numeric: use date_part')::BIGINT);

CREATE MACRO pg_op_finite_part(field, x) AS invoke(lambda _pg_x: pg_op_finite(pg_op_part(field, _pg_x), _pg_x), x);

CREATE MACRO pg_op_float_part(field, x) AS invoke(lambda _pg_x: coalesce(pg_op_part(field, _pg_x), _pg_x::VARCHAR::DOUBLE), x);

-- epoch_us counts a year of an interval as 360 days, and PostgreSQL as 365.25.
CREATE MACRO pg_op_epoch_as(tag STRUCT(matches BOOL), x) AS epoch_us(x) + year(x) * 453600000000,
  (tag, x) AS pg_op_finite(epoch_us(x), x);

CREATE MACRO pg_op_epoch(x) AS
  invoke(lambda _pg_x: pg_op_epoch_as(pg_op_tag_if(_pg_x, '^INTERVAL'), _pg_x), x)::DECIMAL(19, 0) * .000001;

-- date_part with a field that is not a literal.
CREATE MACRO pg_op_date_part(field, x) AS
  invoke(lambda _pg_field, _pg_x:
    CASE
      WHEN regexp_matches(_pg_field, '^(s|sec|second)s?$') THEN date_part('microseconds', _pg_x) / 1e6
      WHEN regexp_matches(_pg_field, '^(ms|msec|msecond|millisecond)s?$') THEN date_part('microseconds', _pg_x) / 1e3
      WHEN regexp_matches(_pg_field, '^(epoch|y|isoyear|dec|c|mils?$|millenni)') AND epoch(_pg_x) IS NULL THEN _pg_x::VARCHAR::DOUBLE
      WHEN _pg_field = 'epoch' THEN epoch(_pg_x)
      WHEN _pg_field = 'julian' THEN weir_raise('0A000', 'the field ' || _pg_field || ' must be a literal')::DOUBLE
      ELSE pg_op_part(_pg_field, _pg_x)
    END, lower(field), x);

-- Centuries and millennia begin with a year that ends in 1.
CREATE MACRO pg_op_date_trunc(field, x) AS
  invoke(lambda _pg_field, _pg_x:
    CASE WHEN regexp_matches(_pg_field, '^(c|cent|centur.*|mil|mils|millenni.*)$') AND pg_op_type(_pg_x) <> 'INTERVAL'
      THEN date_trunc(_pg_field, _pg_x - INTERVAL 1 YEAR) + INTERVAL 1 YEAR
      ELSE date_trunc(_pg_field, _pg_x)
    END, lower(field), pg_op_moment(x));

CREATE MACRO pg_op_at_offset_as(tag STRUCT(matches BOOL), shift, x) AS timezone('UTC', x::TIMESTAMPTZ) + shift,
  (tag, shift, x) AS timezone('UTC', x - shift);

CREATE MACRO pg_op_at_offset(shift, x) AS
  invoke(lambda _pg_shift, _pg_x: pg_op_at_offset_as(pg_op_tag_if(_pg_x, '^(DATE|TIMESTAMP WITH)'), _pg_shift, _pg_x), shift, x);

-- DuckDB reads offsets and abbreviations differently. The rewriter converts those that are literals.
CREATE MACRO pg_op_at_zone_as(tag STRUCT(matches BOOL), place, x) AS pg_op_at_offset(place, x),
  (tag, place, x) AS
    timezone(
      CASE WHEN NOT regexp_matches(place, '(?i)^([a-z]+/.*|UTC|GMT)$')
        THEN weir_raise('0A000', 'time zone "' || place || '" must be a literal, or a name such as Europe/Oslo')
        ELSE place END,
      pg_op_moment(x));

CREATE MACRO pg_op_at_zone(place, x) AS
  invoke(lambda _pg_place, _pg_at: pg_op_at_zone_as(pg_op_tag_if(_pg_place, '^INTERVAL'), _pg_place, _pg_at), place, x);

-- Rounds the seconds of a timestamp, time or interval to a multiple of the unit, in microseconds.
CREATE MACRO pg_op_rounded_seconds(x, unit) AS
  x + to_microseconds(coalesce((microsecond(x) + sign(microsecond(x)) * (unit // 2)) // unit * unit - microsecond(x), 0));

CREATE MACRO pg_op_round_seconds(x, unit) AS
  invoke(lambda _pg_x:
    CASE WHEN pg_op_type(_pg_x) = 'TIME' AND hour(pg_op_rounded_seconds(_pg_x, unit)) < hour(_pg_x)
      THEN cast_to_type('24:00:00', _pg_x) ELSE pg_op_rounded_seconds(_pg_x, unit) END, x);

-- The end of a period of OVERLAPS is a point in time or a length.
CREATE MACRO pg_op_period_end_as(tag STRUCT(matches BOOL), low, high) AS low + high, (tag, low, high) AS high;

CREATE MACRO pg_op_period(low, high) AS
  invoke(lambda _pg_low, _pg_high:
    {low: least(_pg_low, _pg_high), high: CASE WHEN _pg_low IS NOT NULL AND _pg_high IS NOT NULL THEN greatest(_pg_low, _pg_high) END},
    low, pg_op_period_end_as(pg_op_tag_if(high, '^INTERVAL'), low, high));

CREATE MACRO pg_op_periods_overlap(p, q) AS
  invoke(lambda _pg_low1, _pg_high1, _pg_low2, _pg_high2:
    CASE
      WHEN _pg_low1 > _pg_low2 THEN _pg_low1 < _pg_high2 OR (_pg_high1 IS NULL AND NULL)
      WHEN _pg_low1 < _pg_low2 THEN _pg_low2 < _pg_high1 OR (_pg_high2 IS NULL AND NULL)
      WHEN _pg_low1 = _pg_low2 AND _pg_high1 IS NOT NULL AND _pg_high2 IS NOT NULL THEN true
    END, p.low, p.high, q.low, q.high);

CREATE MACRO pg_op_overlaps(low1, high1, low2, high2) AS
  invoke(lambda _pg_a, _pg_b, _pg_c, _pg_d: pg_op_periods_overlap(pg_op_period(_pg_a, _pg_b), pg_op_period(_pg_c, _pg_d)),
    low1, high1, low2, high2);

-- JSON. Unlike a path, a key of -> selects only from an object, and an index only from an array.
CREATE MACRO pg_op_json_container(document, selector) AS
  CASE WHEN (json_type(document) = 'OBJECT') = (pg_op_type(selector) = 'VARCHAR') THEN document END;

CREATE MACRO pg_op_json(document, selector) AS
  invoke(lambda _pg_document, _pg_selector: pg_json_path(pg_op_json_container(_pg_document, _pg_selector), [_pg_selector::VARCHAR]),
    document::JSON, selector);

CREATE MACRO pg_op_json_text(document, selector) AS
  invoke(lambda _pg_document, _pg_selector: pg_json_path_text(pg_op_json_container(_pg_document, _pg_selector), [_pg_selector::VARCHAR]),
    document::JSON, selector);

-- For an index of ->, a scalar of jsonb is an array of one element.
CREATE MACRO pg_op_jsonb_indexed(document) AS
  invoke(lambda _pg_text: CASE WHEN _pg_text[1] = '{' THEN _pg_text ELSE pg_op_json_as_array(_pg_text) END, document::VARCHAR);

-- A literal that is compared with a document. PostgreSQL compares only jsonb, whose text is canonical.
CREATE MACRO pg_op_document_as(tag STRUCT(matches BOOL), written, other) AS pg_jsonb(written),
  (tag, written, other) AS cast_to_type(written, other);

-- JSON and JSONB columns have one type in DuckDB, so the literal also equals a document with the same text.
CREATE MACRO pg_op_document(written, other) AS
  CASE WHEN pg_op_type(other) = 'JSON' AND other::VARCHAR = written THEN pg_op_as_type_of(written, other)
    ELSE invoke(lambda _pg_other: pg_op_document_as(pg_op_tag_if(_pg_other, '^JSON\[\]$'), written, _pg_other), pg_op_null_like(other)) END;

-- A subscript that is a string. DuckDB would reformat the member of a document.
CREATE MACRO pg_op_member_as(tag STRUCT(matches BOOL), x, selector) AS pg_json_path(x, [selector::VARCHAR]),
  (tag, x, selector) AS x[selector];

CREATE MACRO pg_op_member(x, selector) AS
  invoke(lambda _pg_whole: pg_op_member_as(pg_op_tag_if(_pg_whole, '^JSON\[\]$'), _pg_whole, selector), x);

-- A literal operand of ||.
CREATE MACRO pg_op_document_or_text_as(tag STRUCT(matches BOOL), written) AS pg_jsonb(written), (tag, written) AS written;

CREATE MACRO pg_op_document_or_text(written, other) AS
  invoke(lambda _pg_tag: pg_op_document_or_text_as(_pg_tag, written), pg_op_tag_if(other, '^JSON\[\]$'));

-- A document that has the same text for equal jsonb values. The number 1.50 becomes "1.5:", and the string "a" becomes ":a".
CREATE MACRO pg_op_json_identity(document) AS
  regexp_replace(weir_jsonb(document::VARCHAR), '"((?:[^"\\]|\\.)*)"|(-?\d+)(?:(\.\d*[1-9])0*|\.0+)?', '"\2\3:\1"', 'g');

-- Scalars are ordered by kind, and then by value. The decimal orders numbers that are equal as floats.
CREATE MACRO pg_op_json_order(document) AS
  invoke(lambda _pg_text:
    CASE WHEN _pg_text IS NOT NULL THEN create_sort_key(
      CASE
        WHEN _pg_text[1] IN ('[', '{')
          THEN weir_raise('0A000', 'the jsonb value ' || left(_pg_text, 40) || ' cannot be ordered: order by a member, or cast it to text')::INTEGER
        ELSE CASE _pg_text[1] WHEN 'n' THEN 0 WHEN '"' THEN 1 WHEN 'f' THEN 3 WHEN 't' THEN 4 ELSE 2 END
      END, 'ASC NULLS LAST',
      try_cast(_pg_text AS DOUBLE), 'ASC NULLS LAST',
      try_cast(_pg_text AS DECIMAL(38, 18)), 'ASC NULLS LAST',
      CASE WHEN _pg_text[1] = '"' THEN json_extract_string(_pg_text, '$') END, 'ASC NULLS LAST') END,
    weir_jsonb(document::VARCHAR));

-- json_contains searches at every depth. The key "root", which no identity has, restricts it to the top.
CREATE MACRO pg_op_json_contains(whole, part) AS
  invoke(lambda _pg_whole, _pg_part:
    json_contains('{"root":' || _pg_whole || '}',
      '{"root":' || CASE WHEN _pg_whole[1] = '[' AND _pg_part[1] NOT IN ('[', '{') THEN '[' || _pg_part || ']' ELSE _pg_part END || '}'),
    pg_op_json_identity(whole), pg_op_json_identity(part));

-- The text of an array, or of another value as the only element of one.
CREATE MACRO pg_op_json_as_array(canonical) AS CASE WHEN canonical[1] = '[' THEN canonical ELSE '[' || canonical || ']' END;

-- The strings that the operator ? finds: the keys of an object, or else the elements that are strings.
CREATE MACRO pg_op_json_names(document) AS
  invoke(lambda _pg_text:
    CASE WHEN _pg_text[1] = '{' THEN json_keys(_pg_text)
      ELSE [_pg_child[3] FOR _pg_child IN weir_children(pg_op_json_as_array(_pg_text), 'array') IF _pg_child[2][1] = '"'] END,
    weir_jsonb(document::VARCHAR));

CREATE MACRO pg_op_json_has(document, name) AS list_contains(pg_op_json_names(document), name::VARCHAR);

CREATE MACRO pg_op_json_has_any(document, names) AS list_has_any(pg_op_json_names(document), names::VARCHAR[]);

CREATE MACRO pg_op_json_has_all(document, names) AS list_has_all(pg_op_json_names(document), names::VARCHAR[]);

-- Joins the texts of two objects or two arrays.
CREATE MACRO pg_op_json_splice(a, b) AS a[:-2] || CASE WHEN length(a) > 2 AND length(b) > 2 THEN ',' ELSE '' END || b[2:];

CREATE MACRO pg_op_json_concat(a, b) AS
  pg_jsonb(invoke(lambda _pg_x, _pg_y:
    CASE WHEN _pg_x[1] = '{' AND _pg_y[1] = '{' THEN pg_op_json_splice(_pg_x, _pg_y)
      ELSE pg_op_json_splice(pg_op_json_as_array(_pg_x), pg_op_json_as_array(_pg_y)) END,
    weir_jsonb(a::VARCHAR), weir_jsonb(b::VARCHAR)));

CREATE MACRO pg_op_json_without_names(canonical, names) AS
  CASE WHEN canonical[1] = '{'
    THEN '{' || coalesce(weir_json_list([to_json(_pg_child[1])::VARCHAR || ':' || _pg_child[2]
      FOR _pg_child IN weir_children(canonical, 'object') IF NOT list_contains(names, _pg_child[1])]), '') || '}'
    ELSE weir_json_array([_pg_child[2]
      FOR _pg_child IN weir_children(canonical, 'array') IF _pg_child[2][1] <> '"' OR NOT list_contains(names, _pg_child[3])]) END;

CREATE MACRO pg_op_json_without_as(tag STRUCT(string BOOL), canonical, selector) AS pg_op_json_without_names(canonical, [selector]),
  (tag STRUCT(list BOOL), canonical, selector) AS pg_op_json_without_names(canonical, selector),
  (tag, canonical, selector) AS
    invoke(lambda _pg_children:
      weir_json_array(list_transform(
        list_filter(_pg_children, lambda _pg_child, _pg_i: _pg_i - 1 <> selector + CASE WHEN selector < 0 THEN len(_pg_children) ELSE 0 END),
        lambda _pg_child: _pg_child[2])),
      weir_children(canonical, 'array'));

-- The operator -, with a key, an array of keys or an index.
CREATE MACRO pg_op_json_without(document, selector) AS
  pg_jsonb(invoke(lambda _pg_text, _pg_selector:
    CASE WHEN _pg_text IS NOT NULL AND _pg_selector IS NOT NULL
      THEN pg_op_json_without_as(pg_op_tag(pg_op_element_kind(pg_op_type(_pg_selector))), _pg_text, _pg_selector) END,
    weir_jsonb(document::VARCHAR), selector));
