-- The range checks of floating-point numbers. PostgreSQL fails where DuckDB returns an infinity or 0 for finite operands.
-- The conventions of operators.sql apply.

CREATE MACRO pg_op_overflow() AS weir_error('22003', 'value out of range: overflow');

-- Operators. Most rows reach only the outer condition.

CREATE MACRO pg_op_unless_overflow(result, a, b) AS
  CASE WHEN isinf(result) AND isfinite(a::DOUBLE) AND isfinite(b::DOUBLE) THEN pg_op_overflow() ELSE result END;

-- Checks a sum or a difference.
CREATE MACRO pg_op_float_addition(result, a, b) AS
  invoke(lambda _pg_result, _pg_x, _pg_y:
    CASE WHEN isinf(_pg_result) THEN pg_op_unless_overflow(_pg_result, _pg_x, _pg_y) ELSE _pg_result END, result, a, b);

-- Checks a product or a quotient. Only 0, an infinity and NaN give NaN when divided by themselves.
CREATE MACRO pg_op_float_scaling(result, a, b) AS
  invoke(lambda _pg_result, _pg_x, _pg_y:
    CASE WHEN isnan(_pg_result / _pg_result) THEN
      CASE WHEN _pg_result = 0 AND _pg_x <> 0 AND _pg_y <> 0 AND isfinite(_pg_y::DOUBLE)
        THEN weir_error('22003', 'value out of range: underflow') ELSE pg_op_unless_overflow(_pg_result, _pg_x, _pg_y) END
      ELSE _pg_result END,
    result, a, b);

-- For an operand that is known to be a double. The names tell RoundedUnions that the result is not a decimal.
CREATE MACRO pg_op_float_multiply(a, b) AS pg_op_multiply_once(a, b);

CREATE MACRO pg_op_float_divide(a, b) AS pg_op_divide_once(a, b);

-- Checks a sum or difference with a parameter, whose type DuckDB infers only beside its own operator. The other operand is
-- not repeated: the sum can overflow only if the parameter is large.
CREATE MACRO pg_op_parameter_sum_check_as(tag STRUCT(matches BOOL), result, parameter) AS
    CASE WHEN isinf(result) AND abs(parameter::DOUBLE) BETWEEN 1e31 AND 1.7976931348623157e308 THEN pg_op_overflow() ELSE result END,
  (tag, result, parameter) AS result;

CREATE MACRO pg_op_parameter_sum_once(result, parameter) AS
  invoke(lambda _pg_result, _pg_x:
    pg_op_parameter_sum_check_as(pg_op_tag_if(_pg_result, '^(DOUBLE|FLOAT)\[\]$'), _pg_result, _pg_x), result, parameter);

CREATE MACRO pg_op_parameter_sum_as(tag STRUCT(matches BOOL), result, parameter) AS pg_op_parameter_sum_once(result, parameter),
  (tag, result, parameter) AS result;

CREATE MACRO pg_op_parameter_sum(result, parameter) AS
  pg_op_parameter_sum_as(pg_op_tag_if(result, '^(DOUBLE|FLOAT)\[\]$'), result, parameter);

-- Conversions

-- The source is finite and not 0 if it has another digit than 0 before its exponent.
CREATE MACRO pg_op_converted_as(tag STRUCT(matches BOOL), result, source) AS
    CASE WHEN (result = 0 OR isinf(result)) AND regexp_matches(source::VARCHAR, '^[^eE]*[1-9]')
      THEN weir_error('22003', '"' || left(source::VARCHAR, 40) || '" is out of range for type '
        || CASE WHEN typeof(result) = 'FLOAT' THEN 'real' ELSE 'double precision' END)
      ELSE result END,
  (tag, result, source) AS result;

CREATE MACRO pg_op_converted(result, source) AS
  invoke(lambda _pg_result, _pg_source:
    pg_op_converted_as(pg_op_tag_if(_pg_result, '^(DOUBLE|FLOAT)\[\]$'), _pg_result, _pg_source), result, source);

-- The operand of a cast to the type of the target, which is a float.
CREATE MACRO pg_op_to_float_once(x, target) AS invoke(lambda _pg_x: pg_op_converted(cast_to_type(_pg_x, target), _pg_x), x);

CREATE MACRO pg_op_to_float_as(tag STRUCT(matches BOOL), x, target) AS pg_op_to_float_once(x, target), (tag, x, target) AS x;

CREATE MACRO pg_op_to_float(x, target) AS
  pg_op_to_float_as(pg_op_tag_if((x, target), '^TUPLE\((VARCHAR,|JSON,|DOUBLE, FLOAT)'), x, target);

-- The same for an array. One of three dimensions fails, because its elements cannot be cast to the target.
CREATE MACRO pg_op_each_to_float(x, target) AS
  list_transform(x, lambda _pg_element: pg_op_converted(cast_to_type(_pg_element, target), _pg_element));

CREATE MACRO pg_op_to_floats_as(tag STRUCT(flat BOOL), x, target) AS pg_op_each_to_float(x, target),
  (tag STRUCT(nested BOOL), x, target) AS list_transform(x, lambda _pg_row: pg_op_each_to_float(_pg_row, target)),
  (tag, x, target) AS x;

CREATE MACRO pg_op_to_floats_kind(types) AS
  CASE
    WHEN NOT regexp_matches(types, '^TUPLE\((VARCHAR\[|DOUBLE\[\S*, FLOAT)') THEN 'other'
    WHEN contains(types, '][') THEN 'nested'
    ELSE 'flat' END;

CREATE MACRO pg_op_to_floats(x, target) AS
  invoke(lambda _pg_x: pg_op_to_floats_as(pg_op_tag(pg_op_to_floats_kind(typeof((_pg_x, target)))), _pg_x, target), x);

-- A literal such as '1e400', which is a number only if the other operand is one.
CREATE MACRO pg_op_float_literal(written, other) AS pg_op_converted(pg_op_as_type_of(written, other), written);

-- Aggregates. The peak is the maximum magnitude of the inputs. For one argument, DuckDB computes it only if it is a double.

-- Widens an integer as pg_op_sum does, so that the smallest one has a magnitude too.
CREATE MACRO pg_op_magnitude(x) AS abs(coalesce(replace_type(x, NULL::BIGINT, NULL::HUGEINT), 0::BIGINT));

CREATE MACRO pg_op_aggregate_in_range(result, peak) AS
  CASE WHEN typeof(peak) = 'DOUBLE' AND NOT isfinite(result::DOUBLE) AND isfinite(peak::DOUBLE) THEN pg_op_overflow() ELSE result END;

CREATE MACRO pg_op_sum_in_range(total, peak) AS cast_to_type(pg_op_aggregate_in_range(total, peak), peak + 0);

CREATE MACRO pg_op_pair_magnitude(y, x) AS abs(y::DOUBLE) / 2 + abs(x::DOUBLE) / 2;

-- An overflow in an aggregate of pairs can also result in 0 or NULL. Below this limit, it needs more than 10^16 rows.
CREATE MACRO pg_op_pairs_in_range(result, peak) AS
  invoke(lambda _pg_result, _pg_peak:
    CASE WHEN isfinite(_pg_peak) AND _pg_peak > 1e145 THEN pg_op_overflow() ELSE _pg_result END, result, peak);
