-- One query per line, over the tables a, b, c and k with the columns x and y.
SELECT x, y AS "it's ""é""", 'a''b', 1e3, -1.50, NULL, true, x'ab', E'\n' FROM a
SELECT x NOT IN (1, 2), x NOT BETWEEN 1 AND 2, x IS NULL, x IS DISTINCT FROM y, x <> y OR x < y AND y > 2 FROM a
SELECT (x + y) * 2, x - (y - 1), - -x, x // 2, coalesce(x, y), try(1 / x), x IN [1], (x > 1) IS TRUE FROM a
SELECT x::DECIMAL(9, 2), TRY_CAST(y AS TEXT) COLLATE nocase, [{p: x}]::STRUCT(p BIGINT)[], [x, y]::INT[2] FROM a
SELECT 'u'::ENUM('u', 'v'), NULL::MAP(TEXT, INT), 1::UNION(i INT), NULL::TIMESTAMP(3), '1'::JSON, '1'::BIT, 1::DOUBLE PRECISION
SELECT DATE '2026-01-31' + INTERVAL 1 MONTH, INTERVAL '2 days', INTERVAL (x) HOUR, extract(year FROM TIMESTAMPTZ '2026-06-01' AT TIME ZONE 'UTC') FROM a
SELECT [x, y][1], [x, y][2:], ({p: x}).p, MAP {1: x}, ARRAY[x], list_transform([x], lambda e, i: e + i), [e FOR e IN [x] IF e > 1] FROM a
SELECT 'ab' LIKE 'a%', 'a' NOT ILIKE 'A' ESCAPE '!', 'a' SIMILAR TO 'a', '{"p":1}' -> 'p', trim(BOTH 'a' FROM 'aba'), ('a').upper()
SELECT * EXCLUDE (x) REPLACE ((SELECT max(x) FROM b) AS y) FROM a
SELECT t.* RENAME (p AS q), COLUMNS('y'), greatest(*COLUMNS(*)), #1 FROM main.a t(p)
SELECT CASE WHEN EXISTS (FROM a) THEN (SELECT max(x) FROM b) ELSE (SELECT min(x) FROM c) END
SELECT (SELECT max(x) FROM a) = ANY (SELECT x FROM b), 1 < ALL (SELECT x FROM c), ARRAY(SELECT x FROM k ORDER BY x)
SELECT ((SELECT max(x) FROM a)::TEXT COLLATE nocase) = '3'
SELECT list(x ORDER BY x + (SELECT max(x) FROM b) DESC) FILTER (WHERE x <> (SELECT min(x) FROM c)) FROM a
SELECT count(DISTINCT x), quantile_cont(x, 0.5), percentile_disc(0.5) WITHIN GROUP (ORDER BY y) FROM a
SELECT sum(x) OVER (PARTITION BY (SELECT max(x) FROM b) ORDER BY x + (SELECT max(x) FROM c) ROWS (SELECT min(x) FROM k) PRECEDING) FROM a
SELECT lag(x, 1, (SELECT max(x) FROM b)) OVER w FROM a WINDOW w AS (ORDER BY x) QUALIFY rank() OVER w < (SELECT max(x) FROM c)
SELECT x, grouping(x), sum(y) FROM a GROUP BY ROLLUP (x) HAVING sum(y) > (SELECT min(x) FROM b)
SELECT count(*) FROM a GROUP BY (SELECT max(x) FROM b)
SELECT x, count(*) FROM a GROUP BY ALL ORDER BY ALL DESC NULLS FIRST LIMIT 50%
SELECT DISTINCT ON (x + (SELECT max(x) FROM b)) y FROM a ORDER BY y LIMIT (SELECT min(x) FROM c) OFFSET (SELECT min(x) - 3 FROM k)
FROM a TABLESAMPLE 100% (bernoulli, 1) USING SAMPLE 10 ROWS
FROM a FULL JOIN b USING (x) NATURAL ANTI JOIN (SELECT x FROM c), k
FROM a JOIN b ON a.x = b.x AND a.x IN (SELECT x FROM c) SEMI JOIN k ON true
FROM a ASOF LEFT JOIN b ON a.x >= b.x POSITIONAL JOIN c
FROM (a RIGHT JOIN b USING (x)) j, LATERAL (SELECT max(c.x + j.x) FROM c)
FROM (VALUES (1), ((SELECT max(x) FROM a))) v(n), unnest((SELECT list(x ORDER BY x) FROM b)) WITH ORDINALITY
FROM a PIVOT (sum(y) FOR x IN (1, 2 AS two))
UNPIVOT (FROM a) ON x, y
SELECT column_name FROM (DESCRIBE a) UNION ALL SELECT min FROM (SUMMARIZE FROM b)
FROM a UNION ALL BY NAME SELECT y FROM b EXCEPT (FROM c INTERSECT ALL FROM k) ORDER BY 1, 2 LIMIT 4
WITH a AS (FROM b) FROM "A"
WITH a AS (FROM a) FROM a
WITH a AS (FROM b) FROM a, main.a m
WITH a AS (FROM b), b AS MATERIALIZED (FROM c) FROM a, b
WITH a AS (FROM c), b(p) AS (FROM a) SELECT (SELECT max(p) FROM b) LIMIT (SELECT max(x) FROM a)
FROM (WITH a AS (FROM b) FROM a) s, a
WITH a AS (FROM b) FROM (WITH a AS (FROM a) FROM a)
(WITH a AS (FROM b) FROM a) UNION FROM a
WITH a AS (FROM b) FROM a UNION FROM a
WITH a AS (FROM b) SELECT column_name FROM (DESCRIBE a)
WITH a AS (FROM b) SELECT min FROM (SUMMARIZE a)
WITH a AS (FROM b) FROM a PIVOT (sum(y) FOR x IN (2))
WITH a AS (FROM b) FROM unnest((SELECT list(x) FROM a))
WITH a AS (FROM b UNION FROM a) FROM a
WITH RECURSIVE a AS (FROM a) FROM a
WITH RECURSIVE a AS (FROM b UNION SELECT x + 1, y FROM a WHERE x < 6) FROM a
WITH RECURSIVE a AS (FROM a UNION SELECT x + 1, y FROM a WHERE x < 6) FROM a
WITH RECURSIVE a AS (FROM b UNION FROM a UNION FROM c) FROM a
WITH RECURSIVE a AS (WITH c AS (FROM a) FROM b UNION FROM c) FROM a
WITH RECURSIVE a AS (FROM b UNION (WITH c AS (FROM a) FROM c)) FROM a
WITH RECURSIVE a AS (FROM b EXCEPT FROM a) FROM a
WITH RECURSIVE a(x, y) USING KEY (x) AS (FROM b UNION ALL SELECT x + 1, 0 FROM a WHERE x < 6) FROM a
-- The name is the Kelvin sign, whose lowercase form is k.
WITH "K" AS (SELECT 1) FROM k
