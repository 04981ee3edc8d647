-- Pattern matching. weir_regex converts a pattern for DuckDB's RE2. It returns NULL if RE2's result could differ from PostgreSQL's,
-- and the string is then matched in Java.

CREATE MACRO pg_regex(pattern, flags) AS
  coalesce(weir_regex(pattern, flags, 'TEST'), CASE WHEN pattern IS NOT NULL
    THEN weir_raise('0A000', 'this operator does not support word boundaries, lookaround or very large patterns: use regexp_like') END);
CREATE MACRO pg_similar(pattern, escape_character := '\') AS pg_regex(weir_similar(pattern, escape_character), '');

CREATE MACRO regexp_like(string, pattern, flags := '') AS
  CASE WHEN weir_regex(pattern, flags, 'TEST') IS NULL THEN weir_regex_position(string, pattern, flags, 1, 1, 0, 0) > 0
    ELSE regexp_matches(string, weir_regex(pattern, flags, 'TEST')) END;

-- Unlike regexp_extract, regexp_extract_all returns NULL for a group that did not take part in the match.
CREATE MACRO weir_first_capture(string, pattern) AS
  CASE WHEN weir_regex(pattern, '', 'FIRST') IS NULL THEN weir_regex_substring(string, pattern, '', 1, 1, 1)
    ELSE regexp_extract_all(string, weir_regex(pattern, '', 'FIRST'), least(weir_regex_groups(pattern, ''), 1)::INTEGER)[1] END;

CREATE MACRO regexp_match(string, pattern, flags := '') AS
  invoke(lambda _pg_subject: CASE WHEN weir_regex(pattern, flags, 'FIRST') IS NULL
      THEN (weir_regex_match(_pg_subject, pattern, flags, 1)::JSON::VARCHAR[][])[1]
    WHEN regexp_matches(_pg_subject, weir_regex(pattern, flags, 'FIRST'))
      THEN list_transform(generate_series(least(weir_regex_groups(pattern, flags), 1), weir_regex_groups(pattern, flags)),
        lambda _pg_group: regexp_extract_all(_pg_subject, weir_regex(pattern, flags, 'FIRST'), _pg_group::INTEGER)[1]) END, string::VARCHAR);
CREATE MACRO pg_regexp_matches(string, pattern, flags := '') AS unnest(weir_regex_matches(string, pattern, flags, 1)::JSON::VARCHAR[][]);
CREATE MACRO pg_regexp_matches(string, pattern, flags := '') AS TABLE SELECT pg_regexp_matches(string, pattern, flags) AS regexp_matches;

-- RE2's match can include the rest of the string, so Java replaces \& with the whole match.
CREATE MACRO weir_replace(string, pattern, replacement, flags, start) AS
  weir_replace_with(string, pattern, replacement, flags, start,
    CASE WHEN start = 1 AND NOT contains(replacement, '\&') THEN weir_regex(pattern, flags, 'REPLACE') END);
-- Mentions the string once, because calls are often nested. RE2 compiles a pattern only once if it is outside of the lambda
-- function, so RE2 always runs, and replaces nothing after Java.
CREATE MACRO weir_replace_with(string, pattern, replacement, flags, start, re2) AS
  regexp_replace(
    invoke(lambda _pg_subject, _pg_pattern, _pg_new, _pg_flags, _pg_start, _pg_in_java:
      CASE WHEN _pg_in_java THEN weir_regex_replace(_pg_subject, _pg_pattern, _pg_flags, _pg_start, _pg_new, NOT contains(_pg_flags, 'g'))
        ELSE _pg_subject END, string::VARCHAR, pattern::VARCHAR, replacement::VARCHAR, flags, start, re2 IS NULL),
    coalesce(re2, '^'), CASE WHEN re2 IS NULL THEN '' ELSE weir_regex_replacement(replacement, pattern, flags) END, 'g');
CREATE MACRO pg_regexp_replace(string, pattern, replacement) AS weir_replace(string, pattern, replacement, '', 1),
  (string, pattern, replacement, flags_or_start) AS weir_replace(string, pattern, replacement,
    CASE WHEN weir_is_integer(flags_or_start) THEN '' ELSE flags_or_start::VARCHAR END,
    CASE WHEN weir_is_integer(flags_or_start) THEN try_cast(flags_or_start::VARCHAR AS BIGINT) ELSE 1 END),
  (string, pattern, replacement, start, n) AS weir_regex_replace(string, pattern, '', start, replacement, n),
  (string, pattern, replacement, start, n, flags) AS weir_regex_replace(string, pattern, flags, start, replacement, n);

CREATE MACRO pg_regexp_split_to_array(string, pattern, flags := '') AS
  CASE WHEN weir_regex(pattern, flags, 'SPLIT') IS NULL THEN weir_regex_split(string, pattern, flags, 1)::JSON::VARCHAR[]
    ELSE regexp_split_to_array(string, weir_regex(pattern, flags, 'SPLIT')) END;
CREATE MACRO pg_regexp_split_to_table(string, pattern, flags := '') AS unnest(pg_regexp_split_to_array(string, pattern, flags));
CREATE MACRO pg_regexp_split_to_table(string, pattern, flags := '') AS TABLE
  SELECT pg_regexp_split_to_table(string, pattern, flags) AS regexp_split_to_table;

CREATE MACRO regexp_count(string, pattern, start := 1, flags := '') AS weir_regex_count(string, pattern, flags, start)::INTEGER;
CREATE MACRO regexp_substr(string, pattern, start := 1, n := 1, flags := '', subexpr := 0) AS
  weir_regex_substring(string, pattern, flags, start, n, subexpr);
CREATE MACRO regexp_instr(string, pattern, start := 1, n := 1, endoption := 0, flags := '', subexpr := 0) AS
  weir_regex_position(string, pattern, flags, start, n, endoption, subexpr)::INTEGER;
