-- Pattern matching. RegexTranslator converts a pattern for RE2, and refuses one with which its use would differ from PostgreSQL.

CREATE MACRO pg_regex(pattern, flags) AS weir_regex(pattern, flags, 'TEST');
CREATE MACRO pg_similar(pattern) AS weir_similar(pattern, '\'), (pattern, escape_character) AS weir_similar(pattern, escape_character);

CREATE MACRO regexp_like(string, pattern) AS regexp_matches(string, pg_regex(pattern, '')),
  (string, pattern, flags) AS regexp_matches(string, pg_regex(pattern, flags));

-- Unlike regexp_extract, regexp_extract_all returns NULL for a group that did not take part in the match.
CREATE MACRO weir_first_capture(string, pattern) AS
  regexp_extract_all(string, weir_regex(pattern, '', 'FIRST'), least(weir_regex_groups(pattern, ''), 1)::INTEGER)[1];

-- One list for each group, or for the whole pattern if it has no groups, with one element for each match.
CREATE MACRO weir_captures(string, regex, group_count) AS
  list_transform([string], lambda subject: list_transform(range(least(group_count, 1), group_count + 1),
    lambda number: regexp_extract_all(subject, regex, number::INTEGER)))[1];
CREATE MACRO weir_matches(string, pattern, flags, usage) AS
  list_transform([weir_captures(string, weir_regex(pattern, flags, usage), weir_regex_groups(pattern, flags))],
    lambda captures: list_transform(
      range(1, 1 + CASE WHEN contains(flags, 'g') THEN len(captures[1]) ELSE sign(len(captures[1])) END),
      lambda number: list_transform(captures, lambda capture: capture[number])))[1];

CREATE MACRO regexp_match(string, pattern) AS weir_matches(string, pattern, '', 'FIRST')[1],
  (string, pattern, flags) AS weir_matches(string, pattern, flags, 'FIRST')[1];
CREATE MACRO pg_regexp_matches(string, pattern) AS unnest(weir_matches(string, pattern, '', 'ALL')),
  (string, pattern, flags) AS unnest(weir_matches(string, pattern, flags, 'ALL'));
CREATE MACRO pg_regexp_matches(string, pattern) AS TABLE (SELECT unnest(weir_matches(string, pattern, '', 'ALL')) AS regexp_matches),
  (string, pattern, flags) AS TABLE (SELECT unnest(weir_matches(string, pattern, flags, 'ALL')) AS regexp_matches);

CREATE MACRO weir_replace(string, pattern, replacement, flags) AS
  CASE WHEN contains(flags, 'g')
    THEN regexp_replace(string, weir_regex(pattern, flags, 'ALL'), weir_regex_replacement(replacement, pattern, flags), 'g')
    ELSE regexp_replace(string, weir_regex(pattern, flags, 'ALL'), weir_regex_replacement(replacement, pattern, flags)) END;
CREATE MACRO pg_regexp_replace(string, pattern, replacement) AS weir_replace(string, pattern, replacement, ''),
  (string, pattern, replacement, flags) AS weir_replace(string, pattern, replacement, flags::VARCHAR);

CREATE MACRO weir_split(string, pattern, flags) AS
  CASE WHEN pattern = '' THEN string_split(string, '')
    WHEN pattern || flags IS NOT NULL THEN regexp_split_to_array(string, weir_regex(pattern, flags, 'SPLIT')) END;
CREATE MACRO pg_regexp_split_to_array(string, pattern) AS weir_split(string, pattern, ''),
  (string, pattern, flags) AS weir_split(string, pattern, flags);
CREATE MACRO pg_regexp_split_to_table(string, pattern) AS unnest(weir_split(string, pattern, '')),
  (string, pattern, flags) AS unnest(weir_split(string, pattern, flags));
CREATE MACRO pg_regexp_split_to_table(string, pattern) AS TABLE (SELECT unnest(weir_split(string, pattern, '')) AS regexp_split_to_table),
  (string, pattern, flags) AS TABLE (SELECT unnest(weir_split(string, pattern, flags)) AS regexp_split_to_table);

CREATE MACRO weir_positive(number, name) AS
  CASE WHEN number::BIGINT < 1 THEN weir_error('22023', 'the parameter ' || name || ' must be positive') ELSE number::BIGINT END;
CREATE MACRO weir_matches_from(string, pattern, start, flags, subexpr) AS
  CASE WHEN subexpr::BIGINT < 0 THEN weir_error('22023', 'the parameter subexpr must not be negative')
    WHEN subexpr::BIGINT > greatest(weir_regex_groups(pattern, flags), 1) OR start::BIGINT > len(string) + 1 THEN []
    ELSE regexp_extract_all(substring(string, weir_positive(start, 'start')),
      weir_regex(pattern, flags, CASE WHEN start::BIGINT > 1 THEN 'SUFFIX' ELSE 'FIRST' END),
      CASE WHEN weir_regex_groups(pattern, flags) = 0 THEN 0 * subexpr::INTEGER ELSE subexpr::INTEGER END) END;

CREATE MACRO regexp_count(string, pattern, start := 1, flags := '') AS
  len(weir_matches_from(string, pattern, start, flags, 0))::INTEGER;
CREATE MACRO regexp_substr(string, pattern, start := 1, n := 1, flags := '', subexpr := 0) AS
  weir_matches_from(string, pattern, start, flags, subexpr)[weir_positive(n, 'n')];

-- The position of a match follows from the lengths of the earlier matches and of the text between them.
CREATE MACRO regexp_instr(string, pattern, start := 1, n := 1, endoption := 0, flags := '') AS
  (CASE WHEN endoption NOT IN (0, 1) THEN weir_error('22023', 'the parameter endoption must be 0 or 1')
    WHEN pattern = '' THEN weir_error('0A000', 'regexp_instr does not support an empty pattern')
    WHEN regexp_count(string, pattern, start, flags) < weir_positive(n, 'n') THEN 0
    ELSE start + len(array_to_string(weir_split(substring(string, start), pattern, flags)[1:n], ''))
      + len(array_to_string(list_prepend('', weir_matches_from(string, pattern, start, flags, 0))[1:n + endoption], '')) END)::INTEGER;
