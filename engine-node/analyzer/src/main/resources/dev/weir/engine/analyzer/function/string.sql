-- String, binary string and formatting functions.

-- The text of a value as an argument of concat or format, where a boolean is t or f.
CREATE MACRO weir_output(x) AS
  invoke(lambda _pg_out: CASE WHEN typeof(_pg_out) = 'BOOLEAN' THEN left(_pg_out::VARCHAR, 1) ELSE weir_text(_pg_out) END, x);
CREATE MACRO weir_text(x) AS pg_op_text(x);

-- A new value of a varchar(n) column.
CREATE MACRO weir_limit_length(x, n) AS
  invoke(lambda _weir_text:
    CASE
      WHEN _weir_text IS NULL OR length(_weir_text) <= n THEN _weir_text
      WHEN length(rtrim(_weir_text, ' ')) <= n THEN left(_weir_text, n)
      ELSE weir_raise('22001', 'a value of ' || length(_weir_text) || ' characters is too long for a column of length ' || n)
    END, x);

CREATE MACRO btrim(string) AS trim(string, ' '), (string, characters) AS trim(string, characters);
CREATE MACRO pg_trim(string) AS trim(string, ' ');
CREATE MACRO pg_ltrim(string) AS ltrim(string, ' ');
CREATE MACRO pg_rtrim(string) AS rtrim(string, ' ');
CREATE MACRO pg_lpad(string, length) AS lpad(string, length, ' '),
  (string, length, fill) AS lpad(string, weir_padded_length(string, length, fill), fill);
CREATE MACRO pg_rpad(string, length) AS rpad(string, length, ' '),
  (string, length, fill) AS rpad(string, weir_padded_length(string, length, fill), fill);
CREATE MACRO weir_padded_length(string, length, fill) AS
  (CASE WHEN fill = '' AND length::INTEGER > len(string) THEN len(string) ELSE length::INTEGER END)::INTEGER;
-- DuckDB reverses grapheme clusters instead of characters.
CREATE MACRO pg_reverse(string) AS
  invoke(lambda _pg_text: CASE WHEN strlen(_pg_text) = len(_pg_text) THEN reverse(_pg_text) ELSE weir_reverse(_pg_text) END, string::VARCHAR);
CREATE MACRO initcap(string) AS weir_initcap(string);
CREATE MACRO pg_upper(string) AS
  invoke(lambda _pg_text: CASE WHEN contains(_pg_text, 'ß')
    THEN array_to_string(list_transform(string_split(_pg_text, 'ß'), lambda _pg_piece: upper(_pg_piece)), 'ß') ELSE upper(_pg_text) END, string::VARCHAR);
CREATE MACRO normalize(string) AS nfc_normalize(string);

CREATE MACRO pg_concat(...) AS concat(weir_output(...));
CREATE MACRO pg_concat_ws(separator, ...) AS concat_ws(separator, weir_output(...));
CREATE MACRO pg_format(template, ...) AS weir_format(template, to_json([weir_output(...)]::VARCHAR[]));

CREATE MACRO quote_ident(string) AS weir_quote_ident(string);
CREATE MACRO quote_literal(content) AS weir_quote_literal(weir_text(content));
CREATE MACRO quote_nullable(content) AS coalesce(quote_literal(content), 'NULL');

-- DuckDB counts a negative start from the end of the string.
CREATE MACRO weir_start(first) AS CASE WHEN first::BIGINT < 1 THEN 1 ELSE first::BIGINT END;
CREATE MACRO pg_substr(string, first) AS substring(string, weir_start(first)),
  (string, first, length) AS substring(string, weir_start(first),
    CASE WHEN length::BIGINT < 0 AND first IS NOT NULL THEN weir_error('22011', 'negative substring length not allowed')
      WHEN first::BIGINT < 1 AND length IS NOT NULL THEN greatest(first::BIGINT + length::BIGINT - 1, 0) ELSE length::BIGINT END);
-- DuckDB evaluates a constant condition even in a branch that no row reaches, so a pattern must not arrive as a position.
CREATE MACRO weir_unless_strings(x, other) AS CASE WHEN typeof(x) <> 'VARCHAR' OR typeof(other) <> 'VARCHAR' THEN x END;
CREATE MACRO pg_substring(string, selector) AS
  CASE WHEN typeof(selector) = 'VARCHAR' THEN weir_first_capture(string, selector::VARCHAR)
    ELSE pg_substr(string, try_cast(selector AS BIGINT)) END,
  (string, first, length) AS
  CASE WHEN typeof(first) = 'VARCHAR' AND typeof(length) = 'VARCHAR'
    THEN weir_regex_substring(string, weir_similar(first::VARCHAR, length::VARCHAR), '', 1, 1, 1)
    ELSE pg_substr(string, weir_unless_strings(first, length), weir_unless_strings(length, first)) END;

CREATE MACRO pg_split_part(string, delimiter, field) AS
  invoke(lambda _pg_text, _pg_delimiter, _pg_field:
    CASE WHEN _pg_field = 0 AND _pg_text || _pg_delimiter IS NOT NULL THEN weir_error('22023', 'field position must not be zero')
      WHEN _pg_delimiter = '' THEN CASE WHEN _pg_field IN (1, -1) THEN _pg_text ELSE left(_pg_text, 0 * _pg_field) END
      ELSE split_part(_pg_text, _pg_delimiter, _pg_field) END, string::VARCHAR, delimiter::VARCHAR, field::BIGINT);

CREATE MACRO pg_to_hex(number) AS
  lower(CASE WHEN typeof(number) IN ('TINYINT', 'SMALLINT', 'INTEGER') THEN right(to_hex(number::BIGINT), 8)
    ELSE to_hex(number::BIGINT) END);

CREATE MACRO weir_bytes(x) AS
  CASE WHEN typeof(x) = 'BLOB' THEN try_cast(x AS BLOB)
    WHEN contains(x::VARCHAR, '\') THEN unhex(weir_parse_bytes(x::VARCHAR))
    ELSE encode(x::VARCHAR) END;
CREATE MACRO pg_octet_length(x) AS (CASE WHEN typeof(x) = 'BLOB' THEN octet_length(try_cast(x AS BLOB)) ELSE strlen(x::VARCHAR) END)::INTEGER;
CREATE MACRO get_byte(bytes, n) AS
  CASE WHEN n < 0 OR n >= octet_length(weir_bytes(bytes)) THEN weir_error('2202E', 'the index of the byte is out of range')
    ELSE ('0x' || substring(hex(weir_bytes(bytes)), 2 * n + 1, 2))::INTEGER END;
CREATE MACRO set_byte(bytes, n, new_value) AS
  CASE WHEN get_byte(bytes, n) IS NOT NULL
    THEN weir_bytes(bytes)[:n] || unhex(to_hex(new_value::INTEGER & 255)) || weir_bytes(bytes)[n + 2:] END;
CREATE MACRO sha224(bytes) AS unhex(weir_digest('SHA-224', hex(weir_bytes(bytes))));
CREATE MACRO pg_sha256(bytes) AS unhex(sha256(weir_bytes(bytes)));
CREATE MACRO sha384(bytes) AS unhex(weir_digest('SHA-384', hex(weir_bytes(bytes))));
CREATE MACRO sha512(bytes) AS unhex(weir_digest('SHA-512', hex(weir_bytes(bytes))));
CREATE MACRO pg_encode(bytes, encoding) AS
  CASE WHEN lower(encoding) = 'hex' THEN lower(hex(weir_bytes(bytes))) ELSE weir_encode(hex(weir_bytes(bytes)), encoding) END;
CREATE MACRO pg_decode(string, encoding) AS unhex(weir_decode(string, encoding));
CREATE MACRO weir_is_utf8(encoding) AS
  CASE WHEN upper(encoding) NOT IN ('UTF8', 'UTF-8') THEN weir_error('0A000', 'only the encoding UTF8 is supported')
    ELSE encoding IS NOT NULL END;
CREATE MACRO convert_to(string, encoding) AS CASE WHEN weir_is_utf8(encoding) THEN encode(string) END;
CREATE MACRO convert_from(bytes, encoding) AS CASE WHEN weir_is_utf8(encoding) THEN decode(weir_bytes(bytes)) END;

CREATE MACRO pg_pg_size_pretty(bytes) AS weir_size_pretty(bytes);
CREATE MACRO pg_pg_typeof(x) AS weir_type_name(typeof(x));

CREATE MACRO weir_format_instant(instant, template) AS
  weir_format_timestamp(epoch_us(instant), template, current_setting('TimeZone'));
CREATE MACRO weir_format_duration(duration, template) AS
  weir_format_interval(weir_months(duration), datepart('day', duration), weir_micros(duration), template);
-- The most common templates are prefixes of DuckDB's own text, which is much faster than a call of Java for each row.
CREATE MACRO weir_format_iso(calendar_day, template) AS
  CASE WHEN template IN ('YYYY', 'YYYY-MM', 'YYYY-MM-DD') AND year(calendar_day) BETWEEN 1 AND 9999
    THEN left(calendar_day::VARCHAR, len(template)) END;
CREATE MACRO to_char(x, template) AS
  CASE WHEN typeof(x) IN ('DATE', 'TIMESTAMP WITH TIME ZONE')
      THEN coalesce(weir_format_iso(try_cast(x AS DATE), template), weir_format_instant(x::TIMESTAMPTZ, template))
    WHEN typeof(x) IN ('TIMESTAMP', 'TIMESTAMP_S', 'TIMESTAMP_MS', 'TIMESTAMP_NS')
      THEN coalesce(weir_format_iso(try_cast(x AS DATE), template), weir_format_timestamp(epoch_us(x::TIMESTAMP), template, ''))
    WHEN typeof(x) = 'TIME' THEN weir_format_interval(0, 0, epoch_us(x::TIME), template)
    WHEN typeof(x) = 'INTERVAL' THEN weir_format_duration(x::INTERVAL, template)
    ELSE weir_format_number(x::VARCHAR, typeof(x), template) END;
CREATE MACRO to_date(string, template) AS DATE '1970-01-01' + weir_parse_date(string, template)::INTEGER;
CREATE MACRO pg_to_timestamp(string, template) AS
  make_timestamptz(weir_parse_timestamp(string, template, current_setting('TimeZone')));
-- The result has the scale of the template, which must therefore be a constant. DuckDB stops checking a definition
-- at len, which it cannot resolve without a type, and so does not require that of the parameter.
CREATE MACRO weir_number_scale(template) AS
  0 * len(template) + len(regexp_replace(regexp_extract(regexp_replace(template, '"[^"]*"', '', 'g'), '(?is)[D.V].*'), '[^09]', '', 'g'));
CREATE MACRO to_number(string, template) AS
  cast_to_type(weir_parse_number(string, template),
    coalesce(from_json('null', '"DECIMAL(38,' || weir_number_scale(template) || ')"'), NULL::DECIMAL(1, 0)));
