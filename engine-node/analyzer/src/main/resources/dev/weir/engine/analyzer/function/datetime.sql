-- Date and time functions.

CREATE MACRO statement_timestamp() AS system.main.now();
CREATE MACRO clock_timestamp() AS make_timestamptz(weir_clock(random()));

CREATE MACRO weir_months(duration) AS datepart('year', duration) * 12 + datepart('month', duration);
CREATE MACRO weir_micros(duration) AS
  datepart('hour', duration) * 3600000000 + datepart('minute', duration) * 60000000 + datepart('microsecond', duration);
CREATE MACRO weir_interval(months, days, micros) AS
  to_months(months::INTEGER) + to_days(days::INTEGER) + to_microseconds(micros::BIGINT);

CREATE MACRO make_interval(years := 0, months := 0, weeks := 0, days := 0, hours := 0, mins := 0, secs := 0) AS
  weir_interval(years::BIGINT * 12 + months::BIGINT, weeks::BIGINT * 7 + days::BIGINT,
    hours::BIGINT * 3600000000 + mins::BIGINT * 60000000 + (secs::DOUBLE * 1000000)::BIGINT);

CREATE MACRO justify_hours(duration) AS
  list_transform([duration::INTERVAL], lambda _pg_i: weir_interval(weir_months(_pg_i),
    (datepart('day', _pg_i)::HUGEINT * 86400000000 + weir_micros(_pg_i)) // 86400000000,
    (datepart('day', _pg_i)::HUGEINT * 86400000000 + weir_micros(_pg_i)) % 86400000000))[1];
CREATE MACRO justify_days(duration) AS
  list_transform([duration::INTERVAL], lambda _pg_i: weir_interval((weir_months(_pg_i) * 30 + datepart('day', _pg_i)) // 30,
    (weir_months(_pg_i) * 30 + datepart('day', _pg_i)) % 30, weir_micros(_pg_i)))[1];
CREATE MACRO justify_interval(duration) AS
  list_transform(
    list_transform([duration::INTERVAL], lambda _pg_i: (weir_months(_pg_i) * 30 + datepart('day', _pg_i))::HUGEINT * 86400000000 + weir_micros(_pg_i)),
    lambda _pg_micros: weir_interval(_pg_micros // 2592000000000, _pg_micros % 2592000000000 // 86400000000, _pg_micros % 86400000000))[1];

-- Converts x to the timestamp type that also holds the other value. Without a TIMESTAMP, PostgreSQL prefers TIMESTAMPTZ.
CREATE MACRO weir_instant(x, other) AS
  CASE WHEN false THEN NULL::TIMESTAMP WHEN false THEN other
    WHEN false THEN replace_type(pg_op_moment(CASE WHEN false THEN other ELSE x END), NULL::VARCHAR, NULL::TIMESTAMPTZ) ELSE x END;
CREATE MACRO weir_stride(stride) AS
  CASE WHEN weir_months(stride) <> 0
      THEN weir_error('0A000', 'timestamps cannot be binned into intervals containing months or years')
    WHEN epoch_us(stride) <= 0 THEN weir_error('22008', 'stride must be greater than zero') ELSE epoch_us(stride) END;
CREATE MACRO weir_bin(micros, source, origin) AS
  invoke(lambda _pg_micros, _pg_source, _pg_origin:
    CASE WHEN isinf(_pg_source) THEN _pg_source
      ELSE _pg_source - to_microseconds(((epoch_us(_pg_source) - epoch_us(_pg_origin)) % _pg_micros + _pg_micros) % _pg_micros) END,
    micros, source, origin);
CREATE MACRO date_bin(stride, source, origin) AS
  weir_bin(weir_stride(stride::INTERVAL), weir_instant(source, origin), weir_instant(origin, source));

CREATE MACRO pg_date_trunc(field, source, zone) AS
  CASE WHEN isinf(source::TIMESTAMPTZ) THEN source::TIMESTAMPTZ
    ELSE make_timestamptz(weir_truncate(field, epoch_us(source::TIMESTAMPTZ), zone)) END;

-- DuckDB has a year 0, and carries an excess of months or hours over in a TIMESTAMPTZ.
CREATE MACRO pg_make_date(y, m, d) AS
  make_date(CASE WHEN y::BIGINT = 0 THEN weir_error('22008', 'date field value out of range: there is no year 0')
    WHEN y::BIGINT < 0 THEN y::BIGINT + 1 ELSE y::BIGINT END, m, d);
CREATE MACRO pg_make_timestamp(y, m, d, h, mi, s) AS pg_make_date(y, m, d) + make_time(h, mi, s);
CREATE MACRO pg_make_timestamptz(y, m, d, h, mi, s) AS pg_make_timestamp(y, m, d, h, mi, s)::TIMESTAMPTZ,
  (y, m, d, h, mi, s, zone) AS make_timestamptz(weir_to_instant(epoch_us(pg_make_timestamp(y, m, d, h, mi, s)), zone));

-- A new value of an INTERVAL column. DuckDB's cast reads neither ISO 8601, in which Weir returns intervals, nor all of PostgreSQL's output.
CREATE MACRO weir_to_interval(x) AS
  CASE WHEN typeof(x) = 'VARCHAR' THEN coalesce(weir_interval_text(x::VARCHAR), x::VARCHAR)::INTERVAL ELSE x::INTERVAL END;
