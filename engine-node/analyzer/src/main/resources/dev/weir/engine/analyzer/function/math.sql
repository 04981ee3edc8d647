-- Mathematical and comparison functions, and the macros that the other files share. FunctionLibrary describes the format.
-- Macros branch on typeof, which DuckDB folds, because typed overloads reject string literals, NULL and parameters. DuckDB binds
-- every branch, and reports an impossible cast only if a row reaches it.

-- Fits a branch of any type. DuckDB's error function is volatile, which neither a window's keys nor TRY accept.
-- The optimizer must not see that the value is always NULL, or it evaluates IS NULL without the call.
CREATE MACRO weir_error(state, message) AS from_json(weir_raise(state, message), '"NULL"');
CREATE MACRO weir_is_integer(x) AS typeof(x) LIKE '%INT' OR typeof(x) LIKE '%INTEGER';
CREATE MACRO weir_is_float(x) AS typeof(x) IN ('DOUBLE', 'FLOAT');
CREATE MACRO weir_is_null(x) AS (x IS NULL)::INTEGER;

CREATE MACRO pg_num_nulls(...) AS list_sum([weir_is_null(...)])::INTEGER;
CREATE MACRO pg_num_nonnulls(...) AS (#count - list_sum([weir_is_null(...)]))::INTEGER;

CREATE MACRO div(y, x) AS
  CASE WHEN NOT (weir_is_integer(y) AND weir_is_integer(x)) THEN weir_div(y::VARCHAR, x::VARCHAR)::DECIMAL(38, 0)
    WHEN x::HUGEINT = 0 AND y IS NOT NULL THEN weir_error('22012', 'division by zero')
    ELSE (y::HUGEINT // x::HUGEINT)::DECIMAL(38, 0) END;
CREATE MACRO pg_mod(y, x) AS CASE WHEN x = 0 AND y IS NOT NULL THEN weir_error('22012', 'division by zero') ELSE y % x END;

CREATE MACRO scale(x) AS len(split_part(weir_text(x), '.', 2))::INTEGER;
CREATE MACRO trim_scale(x) AS
  (CASE WHEN min_scale(x) > 18 THEN weir_error('22003', 'trim_scale supports at most 18 decimal places') ELSE x END)::DECIMAL(38, 18);
CREATE MACRO min_scale(x) AS len(rtrim(split_part(x::VARCHAR, '.', 2), '0'))::INTEGER;

CREATE MACRO width_bucket(operand, low, high, buckets) AS
  (CASE WHEN weir_is_float(operand) OR weir_is_float(low) OR weir_is_float(high)
      OR NOT contains(typeof(operand) || typeof(low) || typeof(high), 'DECIMAL')
    THEN weir_bucket(operand, low, high, buckets)
    ELSE weir_decimal_bucket(operand::VARCHAR, low::VARCHAR, high::VARCHAR, buckets) END)::INTEGER,
  (operand, thresholds) AS
  invoke(lambda _pg_operand, _pg_thresholds:
    CASE WHEN _pg_operand IS NOT NULL THEN len(list_filter(_pg_thresholds, lambda _pg_threshold:
      CASE WHEN _pg_threshold IS NULL THEN weir_error('22004', 'thresholds array must not contain NULLs')
        ELSE _pg_threshold <= _pg_operand END))::INTEGER END, weir_as_element(operand, thresholds), thresholds);

CREATE MACRO sind(x) AS weir_sind(x);
CREATE MACRO cosd(x) AS weir_cosd(x);
CREATE MACRO tand(x) AS weir_tand(x);
CREATE MACRO cotd(x) AS weir_cotd(x);
CREATE MACRO asind(x) AS weir_asind(x);
CREATE MACRO acosd(x) AS weir_acosd(x);
CREATE MACRO atand(x) AS atan(x) / atan(1) * 45;
CREATE MACRO atan2d(y, x) AS atan2(y, x) / atan(1) * 45;

-- Outside of their domains, DuckDB's functions return NaN or an infinity. The lambdas bind a nested formula only once.
CREATE MACRO weir_logarithm_operand(x) AS
  invoke(lambda _pg_x: CASE WHEN _pg_x = 0 THEN weir_error('2201E', 'cannot take logarithm of zero')
    WHEN _pg_x < 0 THEN weir_error('2201E', 'cannot take logarithm of a negative number') ELSE _pg_x END, x::DOUBLE);
CREATE MACRO weir_unit_operand(x) AS
  invoke(lambda _pg_x: CASE WHEN abs(_pg_x) > 1 AND NOT isnan(_pg_x) THEN weir_error('22003', 'input is out of range') ELSE _pg_x END, x::DOUBLE);
CREATE MACRO pg_ln(x) AS ln(weir_logarithm_operand(x));
CREATE MACRO pg_log10(x) AS log10(weir_logarithm_operand(x));
CREATE MACRO pg_log(x) AS pg_log10(x),
  (base, x) AS CASE WHEN base::DOUBLE = 1 AND x IS NOT NULL THEN weir_error('22012', 'division by zero')
    ELSE weir_log(weir_logarithm_operand(base), weir_logarithm_operand(x)) END;
CREATE MACRO pg_sqrt(x) AS
  invoke(lambda _pg_x: sqrt(CASE WHEN _pg_x < 0 THEN weir_error('2201F', 'cannot take square root of a negative number') ELSE _pg_x END), x::DOUBLE);
CREATE MACRO pg_exp(x) AS
  invoke(lambda _pg_x: exp(CASE WHEN _pg_x BETWEEN 709.782712893385 AND 1.7976931348623157e308
    THEN weir_error('22003', 'value out of range: overflow')
    WHEN _pg_x BETWEEN -1.7976931348623157e308 AND -745.1332191019412 THEN weir_error('22003', 'value out of range: underflow')
    ELSE _pg_x END), x::DOUBLE);
CREATE MACRO pg_degrees(x) AS invoke(lambda _pg_x: pg_op_checked_product(degrees(_pg_x), _pg_x, 1), x::DOUBLE);
CREATE MACRO pg_radians(x) AS invoke(lambda _pg_x: pg_op_checked_product(radians(_pg_x), _pg_x, 1), x::DOUBLE);
CREATE MACRO pg_power(a, b) AS weir_power(a, b);
CREATE MACRO pg_pow(a, b) AS weir_power(a, b);
CREATE MACRO weir_angle(x) AS
  invoke(lambda _pg_x: CASE WHEN isinf(_pg_x) THEN weir_error('22003', 'input is out of range') ELSE _pg_x END, x::DOUBLE);
CREATE MACRO pg_sin(x) AS sin(weir_angle(x));
CREATE MACRO pg_cos(x) AS cos(weir_angle(x));
CREATE MACRO pg_tan(x) AS tan(weir_angle(x));
CREATE MACRO pg_asin(x) AS asin(weir_unit_operand(x));
CREATE MACRO pg_acos(x) AS acos(weir_unit_operand(x));
CREATE MACRO pg_atanh(x) AS atanh(weir_unit_operand(x));
CREATE MACRO pg_acosh(x) AS acosh(CASE WHEN x::DOUBLE < 1 THEN weir_error('22003', 'input is out of range') ELSE x::DOUBLE END);
