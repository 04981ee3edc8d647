package dev.weir.engine.dialect.query;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates well-typed queries over the table {@code t} from a grammar, in which {@code <type>}
 * stands for an expression of that type. A {@code ratio} is a numeric whose last digits may differ
 * from PostgreSQL's, so it reaches no comparison, rounding or text.
 */
final class RandomQueries {
  private static final Pattern PLACEHOLDER = Pattern.compile("<([a-z]+)>");
  private static final int DEPTH = 3;

  private static final Map<String, List<String>> LEAVES =
      Map.ofEntries(
          rule("int", "qty; step; id; 7; (-3); 0; 2"),
          rule("big", "views; 5000000000; qty::bigint"),
          rule("exact", "price; rate; 2.5; (-0.125); 1e2; qty::numeric"),
          rule("ratio", "price; (price / 7)"),
          rule("float", "score; 2.5::float; weight::float8"),
          rule("text", "label; code; 'a_b'::text; ''::text"),
          rule("bool", "paid; (1 = 1); (qty > 4)"),
          rule("date", "day1; day2; DATE '2024-02-29'"),
          rule("stamp", "seen; gone; TIMESTAMP '2021-12-31 23:59:59.5'"),
          rule("instant", "sent; TIMESTAMPTZ '2025-11-02 01:30:00-04'"),
          rule(
              "span",
              "INTERVAL '1 day'; INTERVAL '-90' MINUTE; INTERVAL '1.5 months'; (gone - seen)"),
          rule("array", "tags; ARRAY['x', NULL]; '{b,\"c d\"}'::text[]"),
          rule("field", "year; quarter; month; week; day; dow; isodow; doy; century"),
          rule("unit", "year; quarter; month; week; day; hour; century"),
          rule("zone", "UTC; Asia/Kolkata; Europe/Berlin; UTC+3; -02:30; PST; CET"),
          rule("compare", "=; <>; <; <=; >; >=; IS DISTINCT FROM"),
          rule("order", "ASC; DESC; DESC NULLS LAST; NULLS FIRST"));

  private static final Map<String, List<String>> BRANCHES =
      Map.ofEntries(
          rule(
              "int",
              """
              (<int> + <int>); (<int> - <int>); (<int> * <int>); (<int> / nullif(<int>, 0));
              (<int> % nullif(<int>, 0)); (- <int>); abs(<int>); (<date> - <date>); (<exact> % 1000)::int;
              <bool>::int; coalesce(<int>, <int>); CASE WHEN <bool> THEN <int> ELSE <int> END;
              (SELECT max(u.step) FROM t u WHERE u.id < t.id); <int>::text::int"""),
          rule(
              "big",
              "(<big> + <int>); (<big> / nullif(<int>, 0)); (<big> % 1000); greatest(<big>, <int>); <float>::bigint"),
          rule(
              "exact",
              """
              (<exact> + <exact>); (<exact> - <int>); (<exact> * <int>); (rate * <exact>); round(<exact>);
              round(<exact>, 1); trunc(<exact>, 2); floor(<exact>); ceil(<exact>); (<exact> % 7); <big>::numeric;
              <float>::numeric(30, 3); extract(<field> FROM <date>); extract(second FROM <stamp>);
              extract(epoch FROM <span>); coalesce(<exact>, <exact>); least(<exact>, <int>);
              CASE WHEN <bool> THEN <exact> ELSE <exact> END"""),
          rule(
              "ratio",
              """
              (<exact> / nullif(<exact>, 0)); (<big> / nullif(<exact>, 0)); (<ratio> / 3); (<ratio> * rate);
              (<ratio> + <exact>); coalesce(<ratio>, <exact>); <float>::numeric; (extract(epoch FROM <instant>) / 300);
              CASE WHEN <bool> THEN <ratio> ELSE price::numeric(38, 2) END"""),
          rule(
              "float",
              """
              (<float> + <int>); (<float> * <float>); (<float> / nullif(<int>, 0)); (weight * <int>); (weight + <int>);
              round(<float>); floor(<int>); <int>::float; (<int> ^ 2); date_part('second', <stamp>)"""),
          rule(
              "text",
              """
              (<text> || <text>); (<text> || <int>); (<float> || <text>); (<text> || <bool>); <float>::text;
              <span>::text; <date>::text; <stamp>::text; <instant>::text; <array>::text; <text>::varchar(3)::text;
              round(<exact>, 2)::text; (<array>)[<int>]; coalesce(<text>, 'none'); upper(<text>)"""),
          rule(
              "bool",
              """
              (<int> <compare> <exact>); (<exact> <compare> <exact>); (<float> <compare> <int>);
              (<date> <compare> <stamp>); (<span> <compare> <span>); (<bool> AND <bool>); (<bool> OR <bool>);
              (NOT <bool>); (<text> LIKE '%\\_%'); (<text> NOT ILIKE 'A%'); (<text> LIKE ANY (ARRAY['%b', code]));
              (<text> SIMILAR TO '%(a|e)_%'); (<text> !~ '^[a-m]'); (<text> <> ALL (<array>)); (<int> IN (1, 2, <int>));
              ((<int>, <int>) <compare> (<int>, <int>)); (<int> BETWEEN SYMMETRIC <int> AND <int>);
              ((<date>, <date>) OVERLAPS (<date>, <date>)); (<exact> IS NULL); (<bool> IS NOT TRUE)"""),
          rule(
              "date",
              "(<date> + <int>); (<date> - <int>); <stamp>::date; <instant>::date; greatest(<date>, <date>)"),
          rule(
              "stamp",
              "(<stamp> + <span>); (<date> - <span>); date_trunc('<unit>', <stamp>); (<instant> AT TIME ZONE '<zone>'); <stamp>::timestamp(0)"),
          rule(
              "instant",
              "(<instant> + <span>); date_trunc('<unit>', <date>); (<stamp> AT TIME ZONE '<zone>'); <stamp>::timestamptz"),
          rule(
              "span",
              "(<stamp> - <stamp>); (<instant> - <instant>); (<span> + <span>); (<span> * <int>); (<span> / 4); (- <span>)"),
          rule(
              "array",
              "(<array> || <array>); (<array> || <text>); ARRAY[<text>, <text>]; (<array>)[<int>:2]"),
          rule(
              "value",
              "<int>; <big>; <exact>; <ratio>; <float>; <text>; <bool>; <date>; <stamp>; <instant>; <span>; <array>"),
          rule("key", "<int>; <exact>; <bool>; <date>"),
          rule(
              "total",
              """
              sum(<int>); sum(<big>); sum(<exact>); avg(<int>); avg(<exact>); avg(<float>); sum(<span>); count(<text>);
              max(<date>); bool_or(<bool>); sum(<int>) FILTER (WHERE <bool>)"""));

  private static final List<String> QUERIES =
      split(
          """
          SELECT <value>, <value>, <value> FROM t ORDER BY id;
          SELECT <value>, <value> AS Mixed FROM t WHERE <bool> OR id = 1 ORDER BY <key> <order>, id;
          SELECT <total>, <total> FROM t;
          SELECT <key> AS k, <total> FROM t GROUP BY 1 ORDER BY 1 <order>;
          SELECT <total> OVER (ORDER BY <key> <order>), rank() OVER (ORDER BY <key> <order>) FROM t ORDER BY id;
          SELECT sum(<int>) / count(*), array_agg(id ORDER BY <key> <order>, id) FROM t;
          WITH q AS (SELECT id, <exact> AS a, <int> AS b FROM t) SELECT a / nullif(b, 0), b / 2 FROM q ORDER BY id;
          SELECT id, <ratio> FROM t UNION ALL SELECT 0, sum(<exact>) FROM t ORDER BY 1;
          SELECT id, generate_series(1, <int> % 4) FROM t ORDER BY 1, 2""");

  private final Random random;

  RandomQueries(long seed) {
    this.random = new Random(seed);
  }

  String next() {
    return expand(pick(QUERIES), DEPTH);
  }

  private String expand(String template, int depth) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(type -> Matcher.quoteReplacement(generate(type.group(1), depth)));
  }

  private String generate(String type, int depth) {
    List<String> leaves = LEAVES.get(type);
    if (leaves == null) {
      return expand(pick(BRANCHES.get(type)), depth);
    }
    boolean leaf = depth == 0 || !BRANCHES.containsKey(type) || random.nextInt(depth + 2) == 0;
    return leaf
        ? pick(leaves)
        : expand(pick(BRANCHES.get(type)), depth - 1 - random.nextInt(depth) / 2);
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static Map.Entry<String, List<String>> rule(String type, String choices) {
    return Map.entry(type, split(choices));
  }

  private static List<String> split(String choices) {
    return List.of(choices.split(";\\s*", -1));
  }
}
