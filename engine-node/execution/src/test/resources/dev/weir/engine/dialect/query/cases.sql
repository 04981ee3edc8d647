-- One case a line: a query, or a select list over the table t. Values, names and types must equal PostgreSQL's.
-- FAILS: both engines fail. REFUSED: only Weir fails. UNTYPED: the types may differ. WARNS: only these cases cause a warning, and the results may differ.

-- Arithmetic
qty / step, -qty / step, qty % step, (day2 - day1) / 7, views / 900 * 900, (qty / step)::int, qty / '2'
price / 3, price / 100 - 10::numeric(16,2) / 100, views / rate, 1 / 3.0, price / rate / rate, price / qty * 100, price / score
(price / 7) * (rate / 3) * (price / 11), price::numeric * rate::numeric, price * rate * price, price * 0.123456789 * 1000
score / qty, weight / 3, weight * qty, weight + 1, weight + weight, weight * weight, weight - price, weight / weight
1e3, 1e3 / 7, 1.5e-3, 99999999999999999999 / 7, 5. / 2, qty * 1e-2, 2 ^ step, 1.1 ^ 2, power(rate, 2), mod(price, 3), qty # 3, |/ 16, @ qty
coalesce(price / 7, price::numeric(38,2)), CASE WHEN paid THEN rate / 7 ELSE floor(price / 3) END, greatest(rate / 7, round(rate::numeric, 1))
FAILS qty / (step - step)
(5 # 3) & 1, 5 # (3 & 1), 5 & 3 # 1, qty # step # 1, 1 << 2 # 1, qty # 1 = step & 1, qty # 1 > 0 AND step & 2 = 2
REFUSED 5 # 3 & 1
REFUSED qty # abs(t.step) + 1 << 1
FAILS price / 0
FAILS score / 0
FAILS views::numeric * 1000000 / 0.0
FAILS price % 0
FAILS 0 ^ -1
CASE WHEN step = step THEN 0 ELSE qty / (step - step) END, NULL::numeric / 0, qty / NULL
weight = 0.1, weight > 0.1, weight BETWEEN 0.05 AND 0.1, weight IN (0.1, 3.25), price = '19.904', price IN ('19.9', '1'), score = '2.5', label = '1.5', sign(price), sign(qty) / 2

-- Rounding and numeric casts
round(score), round(qty), round(price), round(qty) / 2, floor(price), ceil(score), trunc(qty), trunc(price, 1), round(price, -1), round(qty, 2)::text
score::int, price::int, views::float, price::float, price::real, 1::float(24), 1::float(25), ' 12 '::int, rate::numeric, score::numeric
round(rate::numeric, 5), round((score / 7)::numeric, 4), score::numeric(10,2), weight::numeric, '1.25'::numeric, 1e25::numeric, price::numeric(50,3)
floor((score - 0.0) / 0.2) * 0.2, CAST(price AS double precision) / NULLIF(CAST(step AS double precision), 0), qty::pg_catalog.int8
'2.5'::jsonb::int, '-0.5'::jsonb::smallint, '9007199254740993'::jsonb::bigint, (body::jsonb -> 'p' -> 'q')::int, (body::jsonb -> 's' ->> 0)::int
FAILS '2.5'::int
FAILS 'maybe'::boolean
'on'::boolean, ' F '::bool, qty::boolean, paid::int

-- Text
label::varchar(4), label::char(6), code::char(3), label::char, code::char(3) || '|', label::character varying, qty::varchar(1), char 'abc'
tags::varchar(1)[], tags::varchar[], '{}'::varchar(2)[], NULL::varchar(2)[]
label::pg_catalog.varchar, label::"varchar", label::pg_catalog."varchar"(4), CAST(label AS character /* c */ varying), label::char AS varying
score::text, (qty * 1.0)::float8::text, weight::text, 1e15::float8::text, 1e-5::float8::text, 'inf'::float8::text, .5::text
tags::text, ARRAY[[1, 2], [3, NULL]]::text, ARRAY[true]::text, ARRAY['', 'null', 'a"b']::text, (gone - seen)::text, sent::text, paid::text
label || qty, score || code, code || paid, 'x' || day1, tags || code, code || tags, tags || '{z}', tags || NULL, code || '{z}', md5(score::text)
length(label), strpos(label, 'st'), position('s' IN label), concat(score, tags), format('%s', score * 2), body::jsonb = '{"r":"y"}', (body::jsonb)['s'][-1]
'\xdead'::bytea, code::bytea || '\x00', '\xdead'::bytea::text
REFUSED (qty, code)::text
REFUSED x'1f'
REFUSED body::jsonb || code

-- Patterns
label LIKE '%west\_end%', label LIKE '%20\%%', label NOT LIKE '%t\_e%', label ILIKE 'TAKE%\%%', 'a%' LIKE code, label LIKE '%!_%' ESCAPE '!', 'a\' LIKE 'a\' ESCAPE ''
label SIMILAR TO '%(store|off)%', label NOT SIMILAR TO 'e_st', label SIMILAR TO '%#%%' ESCAPE '#', label NOT SIMILAR TO '%#_%' ESCAPE '#'
label LIKE ANY (ARRAY['e%', 'w%']), label NOT LIKE ALL ('{e%,w%}'), label ILIKE ANY (SELECT 't%'), label NOT ILIKE ANY (ARRAY['e%', NULL]), label !~ ANY (ARRAY['^e', 't'])
label ~ 'store', label ~ '^(east|west)', label !~ 'store', label ~* 'TAKE', label !~* 'TAKE', E'a\nb' ~ 'a.b', label ~ '\mstore\M', label OPERATOR(pg_catalog.~) 'e'

-- Dates and times
date_trunc('month', seen), date_trunc('quarter', day1), date_trunc('week', seen + INTERVAL '1 day') + INTERVAL '-1 day', date_trunc('century', seen), date_trunc('day', sent), sent::date::timestamptz
extract(dow FROM seen), extract(month FROM day1) / 2, extract(second FROM seen), extract(second FROM seen)::int, extract(milliseconds FROM seen), date_part('isodow', day1), date_part('second', seen), date_part('mon' || 'th', seen)
extract(epoch FROM sent), floor(extract(epoch FROM sent) / 300) * 300, extract(epoch FROM sent) * 1000, extract(epoch FROM gone - seen), extract(day FROM gone - seen), extract(epoch FROM INTERVAL '13 months'), extract(year FROM age(gone, seen)) * 12
day1 + qty, day1 + (day2 - day1), day2 - day1, sent - TIMESTAMPTZ '2025-01-01', gone - seen, seen::time - gone::time, (gone - seen) / 2, qty * INTERVAL '1 hour', (qty || ' days')::interval
sent AT TIME ZONE 'Asia/Tokyo', seen AT TIME ZONE 'UTC' AT TIME ZONE 'Europe/Oslo', sent AT TIME ZONE 'UTC+3', sent AT TIME ZONE '+05:30', seen AT TIME ZONE 'PST', day1 AT TIME ZONE 'UTC', sent AT TIME ZONE INTERVAL '2 hours', timezone('Asia/' || 'Tokyo', sent)
REFUSED sent AT TIME ZONE ('P' || 'ST')
'2'::interval day, INTERVAL '1.5' HOUR, INTERVAL '1-2' YEAR TO MONTH, INTERVAL '3 4:05:06' DAY TO MINUTE, INTERVAL '1:30' MINUTE TO SECOND, INTERVAL '1.26' SECOND(1), CAST('2' AS interval), INTERVAL '1 day 2 hours' DAY
INTERVAL 'P1Y2M3DT4H', INTERVAL '1.5 years', INTERVAL '1.5 weeks ago', INTERVAL '-1 day +02:00', INTERVAL '1h30m', INTERVAL '@ 1 mon -1 sec', INTERVAL '0.7 month'
day1 - '2020-01-01', seen - '2020-01-01', seen::text::timestamp, sent::text::timestamptz, (day1 || ' 10:00:00 UTC')::timestamptz
TIMESTAMPTZ '2025-03-31' - INTERVAL '1 month 1 day', sent + (gone - seen), INTERVAL '-55 days -12 hours' + sent, sent - qty * INTERVAL '1 day'
REFUSED ('01/02/' || '03')::date
FAILS INTERVAL '1 fortnight'
'01/02/03'::date, DATE '20250131', DATE 'March 5, 2021', '5-Mar-2021'::date, TIMESTAMP '1/8/1999 4:05 PM', TIMESTAMPTZ '2025-07-01 12:00 PST', TIMESTAMP '2025-07-01 12:00:00+03', 'today'::date - current_date
seen::timestamp(0), seen::time(1), sent::timestamp(0) with time zone, seen::timestamp without time zone, current_timestamp(0) IS NULL, current_date::text = ''
sent BETWEEN '2025-01-01T00:00:00Z' AND '2025-12-31T00:00:00.5Z', seen BETWEEN '2025-01-01T00:00:00Z' AND '2025-12-31T00:00:00Z'
(day1, day2) OVERLAPS (DATE '2025-01-01', DATE '2025-04-15'), (day2, day1) OVERLAPS (day1, INTERVAL '1 day'), (day1, NULL::date) OVERLAPS ('1999-01-01', '2030-01-01')

-- Arrays, rows and JSON
'a' = ANY (tags), 'a' <> ALL (tags), qty = ANY ('{6,11}'), qty = ANY (ARRAY[6, NULL]), qty > ALL (ARRAY[1, 7]), qty = ANY ('{}'::int[]), tags @> ARRAY['a'], tags && '{k}', tags = '{k}'
tags[1], tags[-1], tags[qty - 10], tags[-1:1], tags[:1], '{1,NULL}'::int[], '{{1},{2}}'::int[], ARRAY[score]::text[]
(qty, step) = (11, 4), (qty, 1) <> (11, 1), (qty, step) < (11, 5), (qty, step) IN ((6, 6), (1, NULL)), (qty, step) IS NULL, (id, qty) IS NOT NULL, qty NOT BETWEEN SYMMETRIC 9 AND 0
REFUSED (qty, step) > ALL (SELECT 0, 1)
SELECT id FROM t WHERE (qty, step) IN (SELECT 6, 6)
body::json ->> 'r', body::json -> 'p', body::json -> 'p' ->> 'q', body::json -> 's' -> -1, body::json -> 's' ->> '0', body::jsonb ->> 'r', body::json #>> '{p,q}', (body::json #> ARRAY['s', '0']::text[])::text
SELECT id FROM t WHERE id > 0 AND body::json -> 'p' IS NOT NULL AND body::json ->> 'r' = 'x'

-- Order of NULL
SELECT id FROM t ORDER BY price DESC LIMIT 2
SELECT id, row_number() OVER (ORDER BY seen DESC), first_value(id) OVER w, ntile(2) OVER w FROM t WINDOW w AS (ORDER BY qty DESC) ORDER BY id
SELECT array_agg(id ORDER BY qty DESC), string_agg(id::text, ',' ORDER BY qty DESC NULLS LAST), ARRAY(SELECT id FROM t ORDER BY qty DESC) FROM t
SELECT ARRAY(SELECT qty::text FROM t ORDER BY qty), ARRAY(SELECT -qty AS qty FROM t ORDER BY qty DESC), ARRAY(SELECT qty::text FROM t ORDER BY t.qty), ARRAY(SELECT DISTINCT qty / 2 AS n FROM t ORDER BY n)
SELECT ARRAY(SELECT qty::text FROM t GROUP BY qty ORDER BY qty), ARRAY(SELECT DISTINCT unnest(tags) AS tag FROM t ORDER BY tag), ARRAY(SELECT qty::text FROM t ORDER BY 1 LIMIT 2)
SELECT id, code AS label FROM t ORDER BY label COLLATE "C" DESC
SELECT label COLLATE "C", count(*) FROM t GROUP BY 1 ORDER BY label COLLATE "C"
SELECT ARRAY(SELECT qty / 2 AS h FROM t GROUP BY h ORDER BY h), ARRAY(SELECT qty / 2 AS h FROM t GROUP BY 1 ORDER BY h), ARRAY(SELECT count(*) AS n FROM t GROUP BY paid ORDER BY n)
ARRAY(SELECT DISTINCT tag FROM unnest(tags) tag ORDER BY tag DESC), ARRAY(SELECT unnest(tags) AS tag ORDER BY tag DESC)
SELECT label, count(*) FROM t GROUP BY label ORDER BY label COLLATE "C"
SELECT DISTINCT ON (paid) paid, id FROM t ORDER BY paid DESC, id DESC
SELECT qty FROM t UNION SELECT step FROM t ORDER BY 1 DESC

-- Aggregates
SELECT sum(qty), sum(views), sum(price), sum(score), sum(weight), avg(qty), avg(price), avg(score), sum(qty) / count(*), sum(views) / count(*), sum(rate::decimal) FROM t
SELECT sum(gone - seen), avg(gone - seen), sum(DISTINCT qty) FILTER (WHERE paid), avg(qty) FILTER (WHERE false), array_agg(DISTINCT code), count(DISTINCT label) + max(CASE WHEN label IS NULL THEN 1 ELSE 0 END) FROM t
SELECT percentile_cont(0.3) WITHIN GROUP (ORDER BY price), percentile_cont(0.3) WITHIN GROUP (ORDER BY qty DESC), percentile_disc(0.5) WITHIN GROUP (ORDER BY qty), stddev_pop(score) FROM t
WITH d AS (SELECT gone - seen AS span FROM t) SELECT sum(span), avg(span) FROM d
SELECT corr(qty, 1), regr_slope(qty, step), regr_count(qty, step), string_agg(code, NULL ORDER BY id) FROM t
rank() OVER (ORDER BY price / qty), rank() OVER (ORDER BY price / rate DESC, id::text::int, day1::text::date), 2.5 / id, rate / id
lag(qty, 1, 0.5) OVER (ORDER BY id), lead(price, 1, 0) OVER (ORDER BY id)
lag(price, 1, '0.123') OVER (ORDER BY id), lead(label, 1, '1.50') OVER (ORDER BY id), lag(score, 1, '0.5') OVER (ORDER BY id)
SELECT var_pop(qty), round(stddev(price), 2), stddev(qty) / 2, variance(weight) FROM t
SELECT id, sum(sum(qty)) OVER (ORDER BY id ROWS UNBOUNDED PRECEDING), avg(sum(price)) OVER (), 100.0 * sum(qty) / sum(sum(qty)) OVER () FROM t GROUP BY id ORDER BY id
SELECT paid, sum(qty), grouping(paid) FROM t GROUP BY ROLLUP (paid) HAVING sum(qty) / 2 <> 3 OR paid IS NULL ORDER BY 3, 1
SELECT qty / 10 * 10, (qty / 10)::text, count(*) FROM t GROUP BY qty / 10 ORDER BY count DESC, qty / 10
SELECT DISTINCT price / 2 FROM t ORDER BY price / 2
SELECT 1, sum(views) FROM t UNION ALL SELECT 2, avg(rate) FROM t UNION ALL SELECT 3, max(price)::numeric(38,2) FROM t ORDER BY 1
WITH RECURSIVE r(n, amount) AS (SELECT 1, 1.0 UNION ALL SELECT n + 1, amount * 1.05 FROM r WHERE n < 4) SELECT * FROM r
REFUSED WITH RECURSIVE a AS (SELECT id FROM items), items AS (SELECT 9 AS id) SELECT * FROM a
WITH a AS (SELECT id FROM items), items AS (WITH RECURSIVE b AS (SELECT 9 AS id), c AS (SELECT * FROM b) SELECT * FROM c) SELECT * FROM a, items ORDER BY 1
WITH RECURSIVE r(n, amount) AS (VALUES (1, 1.0) UNION ALL SELECT n + 1, amount * 1.05 FROM r WHERE n < 4) SELECT * FROM r
WITH RECURSIVE b AS (SELECT 1 AS n, 1.0 AS amount, 'a' AS s, ARRAY[1] AS p), r AS (SELECT * FROM b UNION ALL SELECT n + 1, amount * 1.05, s, p FROM r WHERE n < 4) SELECT * FROM r
WITH RECURSIVE r(n, amount) AS (SELECT v.* FROM (VALUES (1, 1.0)) v UNION ALL SELECT n + 1, amount / 3 FROM r WHERE n < 3) SELECT * FROM r

-- Functions that return rows
SELECT generate_series(1, 3), unnest(ARRAY['a', 'b'])
SELECT count(*) FROM (SELECT generate_series(TIMESTAMP '2025-02-01', TIMESTAMP '2025-02-28', INTERVAL '1 day') AS d) q
SELECT *, g / 2, DATE '2025-01-01' + g FROM generate_series(1, 3) g
SELECT * FROM generate_series(DATE '2025-03-08', '2025-03-10', '1 day')
SELECT * FROM generate_series(0, 1, 0.25) WITH ORDINALITY AS s(n, position)
SELECT id, n FROM t, generate_series(1, step / 2) n ORDER BY 1, 2
SELECT * FROM generate_series((SELECT min(id) FROM t), 2) AS s(n)
SELECT id, n, (SELECT price * rate) FROM t, LATERAL (SELECT qty / step AS n) l ORDER BY 1
SELECT tag FROM t, unnest(tags) AS tag ORDER BY 1
SELECT unnest(ARRAY[[1, 2], [3, 4]]), n FROM unnest(ARRAY[[5]]) n
FAILS SELECT generate_series(1, 3, 0)

-- Names
SELECT count(*), max(day1)::text, 1::int, 1 + 1, true, 'a', (SELECT 1 AS x), EXISTS (SELECT 1), CASE WHEN true THEN 1 END, coalesce(1, 2), nullif(1, 2), trim(' a'), ARRAY[1] FROM t
SELECT id AS OrderId, qty AS "Qty", T.STEP FROM T ORDER BY ORDERID
SELECT q."A", q.a, "A" + 1 AS "a" FROM (SELECT qty AS "a", step AS "A" FROM t WHERE id = 1) q
SELECT "QTY" FROM (SELECT *, -qty AS "QTY" FROM t) q ORDER BY qty
SELECT -qty AS "Qty" FROM t ORDER BY qty
SELECT qty::text FROM t ORDER BY qty
SELECT count, q.sum FROM (SELECT count(*), sum(qty) FROM t) q
SELECT "_"."label" FROM (SELECT "$Table"."label" FROM "t" "$Table") "_" WHERE NOT "_"."label" IS NULL ORDER BY 1 LIMIT 1000001
SELECT (SELECT qty::text), (SELECT qty / 2 FROM t u WHERE u.id = t.id) FROM t ORDER BY id
SELECT id FROM t WHERE EXISTS (SELECT i.id AS step FROM items i WHERE i.id = step) ORDER BY id
SELECT id FROM t WHERE id IN (SELECT i.id AS step FROM items i WHERE i.id < step UNION SELECT 9) ORDER BY id
(SELECT -i.id AS step FROM items i WHERE i.id < step ORDER BY step LIMIT 1), ARRAY(SELECT -i.id AS step FROM items i WHERE i.id < step ORDER BY step), (SELECT max(step) FROM (SELECT i.id AS step FROM items i WHERE i.id < step) q)
SELECT l.* FROM t, LATERAL (SELECT t.price::int, price * 2 AS c, qty::text) l ORDER BY id
SELECT t.id, l.step, l.id FROM t LEFT JOIN LATERAL (SELECT i.*, -i.id AS step FROM items i WHERE i.id < step ORDER BY step LIMIT 2) l ON true ORDER BY 1, 2
SELECT id, l.* FROM t, LATERAL (SELECT DISTINCT ON (step) i.id / 2 AS step, i.id AS n FROM items i WHERE i.id < step ORDER BY step, n DESC) l ORDER BY 1, 2
SELECT id, l.* FROM t, LATERAL (SELECT sum(qty) AS qty, max(price) AS price FROM t u WHERE u.id <= t.id HAVING sum(qty) > 6) l ORDER BY 1
SELECT (WITH a AS (SELECT qty / 2 AS qty FROM t GROUP BY qty), b AS (SELECT sum(price) AS price FROM t) SELECT max(qty) FROM (SELECT * FROM a UNION SELECT * FROM b) q)
SELECT * FROM (SELECT step, id FROM t) a FULL JOIN (SELECT qty, id + 1 AS id FROM t) b USING (id) ORDER BY 1
SELECT * FROM (SELECT id FROM t) a JOIN (SELECT id FROM t) b USING (id) ORDER BY id
VALUES (1, 'a'), (7 / 2, 'b') ORDER BY column1 DESC
SELECT * FROM (VALUES (1, 2)) v(a)
REFUSED SELECT * FROM (SELECT 1 AS a, 2 AS "A") q
SELECT * FROM (SELECT 1 AS a, 2 AS a, 3, 4, 5 AS a) q
date(seen), date(seen)::text

-- Stars over joins
SELECT * FROM (SELECT step, id FROM t) a FULL JOIN (SELECT qty, id + 1 AS id FROM t) b USING (id) JOIN (SELECT 7 AS z, 8 AS id) c ON true ORDER BY 1
SELECT * FROM (SELECT 7 AS z) c, (SELECT step, id FROM t) a JOIN (SELECT id FROM t) b USING (id) ORDER BY 2
SELECT * FROM (SELECT 7 AS z) c JOIN (SELECT step, id FROM t) a ON true JOIN (SELECT qty, id FROM t) b USING (id) ORDER BY 1
SELECT * FROM (SELECT 1 AS x, 2 AS y) a JOIN (SELECT 3 AS z, 1 AS x) b USING (x) JOIN (SELECT 3 AS z, 4 AS w) c USING (z)
REFUSED SELECT * FROM (SELECT 1 AS x, 2 AS y) a JOIN (SELECT 3 AS z, 1 AS x) b USING (x) JOIN (SELECT 3 AS z, 4 AS x) c USING (z)
SELECT count(qty) FROM (SELECT * FROM t NATURAL JOIN items) q
REFUSED SELECT * FROM t NATURAL JOIN items
REFUSED SELECT count(b) FROM t LEFT JOIN t b ON false
REFUSED SELECT t.id FROM t LEFT JOIN t b ON false WHERE b IS NULL
REFUSED SELECT t.id FROM t LEFT JOIN t b ON b.id = t.id + 1 WHERE b IS NOT NULL
REFUSED SELECT json_agg(b) FROM t LEFT JOIN (SELECT 1 AS x) b ON t.id = 1
REFUSED SELECT to_jsonb(b) FROM (SELECT 1 AS x, 'a' AS y) b RIGHT JOIN t ON t.id = 1
SELECT json_agg(b) FILTER (WHERE b.x IS NOT NULL), jsonb_agg(to_jsonb(b)) FILTER (WHERE b.x IS NOT NULL) FROM t LEFT JOIN (SELECT 1 AS x) b ON t.id = 1
SELECT CASE WHEN b.x IS NOT NULL THEN row_to_json(b) END FROM t LEFT JOIN (SELECT 1 AS x, NULL::text AS y) b ON t.id = 1 ORDER BY id
SELECT id, array_agg(tag ORDER BY tag) FROM t LEFT JOIN unnest(tags) tag ON true GROUP BY id ORDER BY id
SELECT count(g) FROM generate_series(1, 3) g WHERE g IS NOT NULL

-- Common types
SELECT amount FROM items UNION ALL SELECT share FROM items ORDER BY amount
SELECT amount FROM items GROUP BY 1 UNION SELECT share FROM items GROUP BY share ORDER BY 1
SELECT * FROM (SELECT 1.5::numeric(38,2) AS a, 'x' AS b) q UNION ALL SELECT 1 / 3.0, 'y' ORDER BY a
SELECT qty / 2 AS half, qty / 2 + 1, (SELECT 1), max(code) FROM t GROUP BY 1, 3 HAVING qty / 2 > 0 UNION SELECT 1, 1, 1, NULL ORDER BY 1
WITH a AS (SELECT sum(amount) AS n FROM items), b AS (SELECT price / 7 FROM t) SELECT * FROM a UNION ALL SELECT * FROM b ORDER BY n
SELECT * FROM (SELECT price * views AS a, sum(views) * 1.5 AS b, sum(sum(views)) OVER () + 0.5 AS c FROM t GROUP BY 1) q UNION ALL SELECT 1 / 3.0, 1 / 3.0, 1 / 3.0 ORDER BY 1
WITH a AS (SELECT DISTINCT qty * 2 AS qty, sum(price) AS price, sum(gone - seen) AS span FROM t GROUP BY t.qty HAVING sum(price) > 0 ORDER BY sum(price)) SELECT * FROM a UNION SELECT * FROM a ORDER BY 1
SELECT * FROM (SELECT id, x FROM t, LATERAL (SELECT price * qty AS x) l) q UNION SELECT 9, 1 / 3.0 ORDER BY 1
VALUES (1.5::numeric(38,2)), (1 / 3.0)
SELECT qty, day1, price, code, tags FROM t UNION SELECT '7', '2020-01-01', '1.234', '1', '{z}' ORDER BY 1
SELECT paid, day1, score, code FROM t UNION SELECT 't', 'Jan 5, 2020', 'NaN', 'f' ORDER BY 1, 2
SELECT * FROM (VALUES (1.5, DATE '2020-01-01', INTERVAL '1 day', 'a'), ('2.25', '01/02/03', '1-2', '1.5'), (NULL, NULL, NULL, NULL)) v ORDER BY 1
SELECT '7' AS n UNION SELECT count(*) + 9 FROM t GROUP BY paid UNION SELECT '8' ORDER BY n
SELECT id, (SELECT max(x) FROM (SELECT qty AS x UNION SELECT step UNION SELECT '3') q) FROM t ORDER BY 1
SELECT paid, qty / 2, sum(qty), rank() OVER (ORDER BY paid) FROM t GROUP BY paid, qty / 2 UNION SELECT NULL, unnest(ARRAY[1]), 1, 1 ORDER BY 1, 2
SELECT id, size < '2xl', CASE WHEN id = 1 THEN 'l' ELSE size END > 'm', greatest(size, 'm')::text, (size, id) > ('m', 0) FROM items ORDER BY coalesce(size, 'm'), id
SELECT coalesce(code, 'none'), coalesce(max(label), 'none'), (SELECT coalesce(t.code, 'x')) FROM t GROUP BY code, 1 ORDER BY 1
SELECT upper(coalesce(code, 'none')), extract(year FROM day1) + 1, tags[1] FROM t GROUP BY coalesce(code, 'none'), extract(year FROM day1), tags[1] ORDER BY 1
nullif(qty, 6.0) / 2, nullif(price, '19.904'), coalesce(price, '1.234'), greatest(price, '19.904'), coalesce(tags, '{}'), lag(qty, 1, price) OVER (ORDER BY id)

-- Literals without a cast
day1 > '01/02/03', day1 < 'today', seen < 'now', sent < '2025-11-01 22:30:00 PST', coalesce(day1, seen, '3/1/2025 10:00'), label = 'now', label < '12 Main', code = '1.2.3'
price = ANY ('{19.904}'), (price, 1) = ('19.904', 1), 'ab'::bytea = '\x6162', code = '\q', E'\u00e9\u0027\u005c\\u0041\U0001F600\uD83D\uDE00'
TIMESTAMP '2020-01-01 00:00:00.1234567', TIMESTAMPTZ '2020-12-31 23:59:59.9999999+02', TIME '10:00:00.9999999', DATE '2020-12-31 23:59:59.9999999', seen <= '2024-12-28 23:59:59.9999999'
(day1 || ' 23:59:59.9999999')::timestamp, (day1 || 'T01:02:03.123456789Z')::timestamptz, (day1 || ' 23:59:59.9999999')::date, sent::time
date_part('epoch', 'infinity'::timestamp), date_part('year', '-infinity'::date), date_part('ye' || 'ar', 'infinity'::date), extract(month FROM 'infinity'::date)
FAILS 'infinity'::date - day1
FAILS qty = '10.6'
FAILS SELECT count(*) = '3.6' FROM t
SELECT sum(views) > '0.5', avg(qty) > '3.9' FROM t
REFUSED extract(year FROM 'infinity'::date)
REFUSED extract(epoch FROM 'infinity'::timestamptz)

-- Literals in the columns of set operations and VALUES
SELECT 2.5 UNION ALL SELECT '10' UNION ALL SELECT '1e3' UNION ALL SELECT '7.25' ORDER BY 1
SELECT * FROM (VALUES (1.5, '2.25', abs(1.5), 9.5), ('12.5', 1.5, '10', '7.25'), ('100', '3', '2.25', NULL)) v ORDER BY 1
WITH v(id, p) AS (VALUES (1, '7.25'), (2, '10'), (3, 9.5)) SELECT sum(p) FROM v
SELECT max(size)::text, min(size)::text FROM (SELECT size FROM items WHERE id = 2 UNION ALL SELECT 's') q
SELECT v::text AS label FROM (SELECT 's' AS v UNION SELECT * FROM (SELECT size FROM items) i) q ORDER BY v
SELECT v::text AS label FROM (VALUES ('m'::size), ('l'), ('s')) q(v) ORDER BY v
SELECT v::text AS label FROM (VALUES ('l'), ('s'), (NULL), ('m'::size)) q(v) ORDER BY v
SELECT id, (SELECT max(v)::text FROM (VALUES (size), ('m')) q(v)) FROM items ORDER BY id
SELECT true UNION SELECT 't' UNION SELECT 'TRUE' UNION SELECT 'yes'
SELECT day1, seen, sent FROM t UNION SELECT '2020-1-5', '2020-01-05 10:00', 'epoch' ORDER BY 1, 2
SELECT * FROM (VALUES (DATE '2020-01-01', TIMESTAMP '2020-01-01 10:00', true, 1, 0.5::float8), ('2020-1-5', '2020-1-5', 't', '10', '2.25')) v ORDER BY 1
SELECT * FROM (VALUES ('2020-1-5'), ('2020-1-10'), (DATE '2020-01-01')) v ORDER BY 1
SELECT * FROM (VALUES ('2020-1-5 9:00'), (NULL), ('2020-1-10'), (TIMESTAMPTZ '2020-01-01')) v ORDER BY 1
SELECT * FROM (VALUES ('t'), ('f'), (true)) v ORDER BY 1
SELECT * FROM (VALUES ('10'), ('9'), (1)) v ORDER BY 1
SELECT * FROM (VALUES ('10'), ('9.25'), (1::float8)) v ORDER BY 1
SELECT * FROM (VALUES ('2020-1-5'), ('2020-1-10'), (make_date(2020, 1, 1))) v ORDER BY 1
SELECT label, count(*) FROM t GROUP BY 1 UNION ALL SELECT 'Total', count(*) FROM t UNION ALL SELECT '', count(*) FROM t GROUP BY 1 ORDER BY 1
SELECT 'all' AS code, sum(qty) FROM t UNION ALL SELECT code, sum(qty) FROM t GROUP BY code ORDER BY code
SELECT unnest(ARRAY['a', 'b']) UNION SELECT 'c' ORDER BY 1
SELECT id, (SELECT max(x) FROM (SELECT code AS x UNION SELECT 'm') q), l.x FROM t, LATERAL (SELECT label AS x UNION SELECT 'none') l ORDER BY 1, 3
WITH c AS (SELECT code FROM t) SELECT * FROM c EXCEPT SELECT 'k' ORDER BY 1
SELECT id FROM t WHERE code IN (SELECT label FROM t UNION SELECT 'k')
SELECT id, v.* FROM t, LATERAL (VALUES ('code', code), ('other', 'x')) v(k, x) ORDER BY 1, 2
SELECT day1 FROM t UNION SELECT seen FROM t UNION SELECT '2020-01-05 10:00' ORDER BY 1
SELECT * FROM (VALUES ('2020-1-5 9:00', 'a'), ('2020-1-6', 'b'), (DATE '2020-01-01', lower('C')), (TIMESTAMP '2020-01-02', NULL)) v ORDER BY 1
SELECT * FROM (VALUES ('a', ARRAY[1], '{"a": 1}'::jsonb), ('b', '{2}', '[1]'), ('z'::varchar, NULL, NULL)) v WHERE column1 < 'c' AND column2 IS NOT NULL ORDER BY 1
FAILS SELECT size FROM items UNION SELECT 'zz'

-- Intervals without a cast
INTERVAL '1 hour' + '1 day', '1-2' + INTERVAL '1 hour', INTERVAL '1 hour' - '90', (gone - seen) + '1 day', seen + '1 day 2 hours', sent + '1 day', qty + '1'

-- Padding
code::char(3) = 'k  ', code::char(3) IN ('Z '), code::char(3) LIKE 'k', code::char(3) ~ ' $', concat(code::char(3), '|'), octet_length(code::char(3))
SELECT code::char(3) FROM t GROUP BY 1 ORDER BY 1
SELECT c FROM (SELECT label::char(2) AS c FROM t) q ORDER BY 1
REFUSED SELECT c FROM (SELECT code::char(3) AS c FROM t) q
REFUSED coalesce(code::char(3), 'x')

-- Dimensions and NULL elements
(ARRAY[[1, 2], [3, 4]])[2], (ARRAY[[1, 2], [3, 4]])[2][1], ARRAY[1, NULL] @> ARRAY[NULL]::int[], tags <@ '{k}', tags @> '{}', ARRAY[score * 2]::float8[]::text[], (qty, step) BETWEEN (1, 1) AND (20, 2)
SELECT (array_agg(code ORDER BY id))[1], (SELECT tags FROM t WHERE id = 1)[2] FROM t
(regexp_matches(label, '(e.)', 'g'))[1]
REFUSED (ARRAY[[1, 2], [3, 4]])[1:2][1:1]
REFUSED tags[1][1]

-- Operators of jsonb
SELECT doc -> 'n' = '9', doc -> 'n' > '9', doc -> 'o' = '{"n":9.00}', doc -> 'n' IN ('"9"', '10'), doc[-2], rank() OVER (ORDER BY doc -> 'n') FROM items ORDER BY doc -> 'n' DESC, id
SELECT doc -> 'n' AS n, count(*) FROM items GROUP BY 1 ORDER BY n
SELECT DISTINCT doc -> 'n' FROM items ORDER BY 1
REFUSED SELECT id FROM items ORDER BY doc::jsonb
SELECT doc @> '{"n": 9}', doc @> '{}', doc @> '9', doc @> '[1]', doc @> '[[1], null, 9, 9]', '{"o": {}}' <@ doc, doc @> doc, doc @> '[]' FROM items ORDER BY id
SELECT doc ? 'n', doc ? '9', doc -> 'n' ? '9', doc ?| ARRAY['o', 'z'], doc ?& '{n,o}', doc ? (size::text) FROM items ORDER BY id
SELECT doc || '{"n":1.50,"a":2}', doc || '{}', '[]' || doc, doc || doc, coalesce(doc, '{"b":1,"a":2}'), '[' || id || '[x]' FROM items ORDER BY id
SELECT doc - 'n', doc - 'n' - 'o', doc::jsonb - ARRAY['o', '9'], '[1, 2, 3]'::jsonb - (id - 3) FROM items ORDER BY id
FAILS '1'::jsonb - 'a'
'1'::jsonb -> 0, '1'::json -> 0, to_jsonb(code) ->> -1, body::jsonb -> 'r' -> (id - 2), body::jsonb -> 's' -> 0, body::jsonb -> 0, body::jsonb -> lower('R')
SELECT age(timestamp '2020-01-01') = age(current_date, timestamp '2020-01-01') AS same

-- Negative fields
SELECT extract(year FROM d), date_part('isoyear', d), extract(decade FROM d), extract(quarter FROM d), date_part('ye' || 'ar', d) FROM (SELECT DATE '0001-06-01' + n * 365 AS d FROM generate_series(-12, 1) n) q ORDER BY d
SELECT extract(quarter FROM s), extract(year FROM s), extract(decade FROM s), date_part('quar' || 'ter', s) FROM (SELECT n * INTERVAL '1 month' - INTERVAL '1 day' AS s FROM generate_series(-16, 4) n) q ORDER BY s
date_part('epoch', seen::time), date_part('ho' || 'ur', seen::time), date_part('epoch', gone - seen), extract(quarter FROM sent)

-- Lengths
length(label::bytea), length('\x00ff'::bytea), length(label), length(NULL), (SELECT length(t.code))
SELECT length(label) + 1, length(max(code)), extract(quarter FROM max(day1)) FROM t GROUP BY length(label) ORDER BY 1

-- Checks in a constant condition
CASE WHEN sqrt(4) > 1 AND split_part('a,b', ',', 1) = 'a' AND extract(year FROM current_date) > 2020 AND 1.5 = '1.5' THEN id END

-- Aliases that are also outer columns
(SELECT max(step) FROM (SELECT i.id / 2 AS step FROM items i WHERE i.id < step GROUP BY step) q)
SELECT id, l.* FROM t, LATERAL (SELECT i.id / 2 AS step, count(*) FROM items i WHERE i.id < step GROUP BY step ORDER BY step LIMIT 2) l ORDER BY 1, 2
ARRAY(SELECT i.id / 2 AS id FROM items i WHERE id > 1 GROUP BY id ORDER BY 1), ARRAY(SELECT i.id / 2 AS half FROM items i GROUP BY half ORDER BY half), (SELECT sum(id) AS id FROM items GROUP BY id ORDER BY 1 LIMIT 1)
(SELECT sum(step) FROM (SELECT i.id AS step FROM items i WHERE i.id < step UNION ALL SELECT -i.id * 10 AS step FROM items i WHERE i.id > step) q)
(SELECT i.id AS step FROM items i WHERE i.id < step UNION SELECT 0 ORDER BY step DESC LIMIT 1)
SELECT id, l.* FROM t, LATERAL (SELECT '7' AS step, NULL AS day WHERE step < 5 UNION ALL SELECT qty, day1) l ORDER BY 1, 2
(WITH RECURSIVE r AS (SELECT i.id AS step FROM items i WHERE i.id < step UNION ALL SELECT r.step + 10 FROM r WHERE r.step < 10) SELECT sum(step) FROM r)
(WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 AS step FROM r WHERE n < step AND n < 9) SELECT max(n) FROM r)
WARNS (SELECT max(step) FROM (SELECT i.id / 2 AS step FROM items i WHERE i.id < step GROUP BY ROLLUP (step)) q)
REFUSED (SELECT max(step) FROM (SELECT i.id / 2 + step AS step FROM items i GROUP BY step) q)
(SELECT id FROM items UNION SELECT qty ORDER BY id LIMIT 1)
(WITH RECURSIVE r AS (SELECT id, amount FROM items WHERE id = t.id UNION SELECT i.id, i.amount FROM items i JOIN r ON i.id = r.id + 1) SELECT sum(amount) FROM r)
WARNS SELECT a FROM (SELECT 1 AS a, 2 AS a) q

-- Decimal places in recursions and grouped operands
WITH RECURSIVE r(n, total) AS (SELECT 1, sum(views) FROM t UNION ALL SELECT n + 1, total / 8 FROM r WHERE n < 3) SELECT * FROM r
WITH RECURSIVE r AS (SELECT 1 AS n, price + 1 AS p FROM t GROUP BY p UNION ALL SELECT n + 1, p / 8 FROM r WHERE n < 3) SELECT * FROM r ORDER BY 1, 2
WITH RECURSIVE r AS (SELECT 1 AS n, price + 1 AS p FROM t GROUP BY p HAVING price + 1 > 0 UNION ALL SELECT n + 1, p / 8 FROM r WHERE n < 3) SELECT * FROM r ORDER BY 1, 2
SELECT amount AS a, amount > 2 FROM items GROUP BY a UNION ALL SELECT share, true FROM items ORDER BY 1, 2
SELECT date_trunc('year', seen) AS y, upper(code) AS c, t.paid AS paid, count(seen) FROM t GROUP BY y, c, paid UNION ALL SELECT NULL, 'all', NULL, 4 ORDER BY 1, 4
SELECT qty / 2 AS h, count(*) FROM t GROUP BY ROLLUP (h) UNION ALL SELECT 0, 0 ORDER BY 1, 2
WARNS SELECT amount AS a, grouping(amount) FROM items GROUP BY ROLLUP (a) UNION ALL SELECT share, 0 FROM items
scale(1.50), scale(1.50::numeric), scale('1.500'::numeric), scale(price::numeric(9, 3)), scale(trim_scale(1.50))
WARNS SELECT scale(share) FROM items

-- Enums in arrays
SELECT size > ANY ('{m,l}'), size <= ALL ('{l,2xl}'), size < ANY ('{m,NULL}'), size > ANY ('{}'), id > ALL ('{2,3}') FROM items ORDER BY id
label > ANY ('{f,x}'), price >= ALL ('{19.901,1}'), day1 < ANY ('{2025-01-01}')
SELECT v::text AS label FROM (SELECT unnest(ARRAY['l'::size, 's'::size]) AS v UNION SELECT 'm') q ORDER BY v
FAILS SELECT size > ANY ('{zz}') FROM items

-- Functions and casts that depend on the type of a column
SELECT d::bigint FROM (VALUES ('2.5'::jsonb), ('-0.5'::jsonb), ('9007199254740993'::jsonb), (NULL)) v(d)
nullif(weight, 0.1), nullif(weight, 3.25), nullif(weight, 0.1::real), nullif(weight, 0.1::float8), nullif(qty, 0.1), nullif(price, 19.90), nullif(label, code), nullif(qty, 6::float8)
SELECT nullif(weight, d), nullif(sum(qty), max(step)), nullif(n, n), (SELECT nullif(weight, d)) AS s FROM t, (SELECT 0.1 AS d, NULL::text AS n) q GROUP BY weight, d, n ORDER BY 1
SELECT nullif(size, size)::text, nullif(tags, tags), nullif(seen, gone), nullif(weight, score) IS NULL, paid::int FROM t JOIN items USING (id) ORDER BY id
SELECT string_agg(label, ',' ORDER BY id DESC) || '.', string_agg(DISTINCT code, ', '), string_agg(upper(code), chr(10) ORDER BY id) FROM t GROUP BY paid HAVING string_agg(code, '') <> '' ORDER BY 1
SELECT string_agg(b, ',' ORDER BY b), string_agg(b, '\x0d0a' ORDER BY b), string_agg(DISTINCT b, '\xff'::bytea), length(string_agg(b, NULL)) FROM (VALUES ('\x00ff5c'::bytea), ('a'::bytea), (NULL)) v(b)
string_agg(code, '\x0d0a') OVER (ORDER BY id), (SELECT string_agg(DISTINCT u.code, ',' ORDER BY u.code) FILTER (WHERE u.paid) FROM t u WHERE u.id <= t.id) AS codes
date_bin('7 days', day1, DATE '2001-01-01'), date_bin('1 day', day1, '2001-01-01 10:00'), date_bin('7 days', day1, seen), date_bin('1 day', seen, day1), date_bin('1 day', seen, '2001-01-01'), date_bin('1 day', '2025-07-01', '2001-01-01')

-- Operands that are grouped by an alias or expand an array
SELECT code AS c, sum(qty) FROM t GROUP BY c HAVING code <> 'x' UNION ALL SELECT label AS c, count(label) FROM t GROUP BY c ORDER BY 1, 2
SELECT unnest(tags) AS tag, count(*) FROM t GROUP BY tag UNION ALL SELECT 'x', 1 ORDER BY 1, 2
SELECT unnest(tags) AS tag FROM t UNION SELECT 'x' ORDER BY 1
SELECT unnest(tags) AS tag, count(*) FROM t GROUP BY tag ORDER BY 1

-- A real is compared with an exact number in double precision
SELECT r = n, n < r, r <> i, i > r, r = r, r IS DISTINCT FROM n, r BETWEEN i AND n, n BETWEEN SYMMETRIC r AND 5, CASE r WHEN n THEN 1 END FROM gauges g ORDER BY id
SELECT r = 16777217, r = '0.1', r = 0.1::numeric, r = 0.1::real, n = 0.1::real, abs(r) = 0.1, r + r = n * 2, r = i::bigint, r BETWEEN '0.1' AND n, max(r) OVER (ORDER BY id) = n FROM gauges g ORDER BY id
SELECT r IN (0.1), r IN (0.1, 0.2), r IN (n, i), r NOT IN (i, 0.1), r IN (n, 0.1, 0.2), n IN (r, 7, 8), nullif(r, i::bigint), nullif(r, 16777217) FROM gauges g ORDER BY id
SELECT (id, r) = (id, n), (r, id) > (0.1, 9), (id, r) IN ((1, 0.1), (3, 3.25)), (id, r) = (1, '0.1') FROM gauges g ORDER BY id
SELECT r = ANY (ARRAY[0.1, 3.25]), r = ANY ('{0.1}'), r = ANY (ARRAY[0.1]::numeric[]), r = ANY (ARRAY[0.1]::real[]), r = ANY (ns), n = ANY (rs), r > ALL (ARRAY[0.1]), n = ANY (ARRAY[r]) FROM gauges g ORDER BY id
SELECT r IN (SELECT n FROM gauges), n IN (SELECT DISTINCT r FROM gauges ORDER BY r LIMIT 3), r IN (VALUES (0.1), (3.25)), i >= ALL (SELECT r FROM gauges WHERE id = g.id), r = (SELECT min(n) FROM gauges) FROM gauges g ORDER BY id
SELECT n IN (SELECT r AS k FROM gauges GROUP BY k UNION SELECT weight FROM t), n IN (SELECT * FROM (SELECT r) q), 0.1 IN (SELECT r), id IN (SELECT qty - 10 AS i FROM t WHERE t.id > i) FROM gauges g ORDER BY id
SELECT id FROM gauges WHERE (id, r) IN (SELECT id, n FROM gauges) OR (id, n) IN (SELECT id, r FROM gauges) ORDER BY id
SELECT a.id, b.id FROM gauges a FULL JOIN gauges b ON a.r = b.n WHERE NOT EXISTS (SELECT 1 FROM gauges c WHERE c.i = a.r) ORDER BY 1, 2
SELECT r = n AS same, count(*) FROM gauges GROUP BY r = n HAVING min(r) > min(n) ORDER BY 1
SELECT id FROM gauges g GROUP BY id HAVING max(n) IN (SELECT r FROM gauges h WHERE h.id = max(g.id)) ORDER BY id
SELECT nullif(n::numeric, r) IS NULL, nullif(0.1, r) IS NULL, nullif(i::bigint, r) IS NULL FROM gauges ORDER BY id
SELECT id, id = i FROM gauges FULL JOIN items USING (id) WHERE id <> amount OR id IN (SELECT id FROM t) ORDER BY id
SELECT a.size < b.size, a.size IN (SELECT size FROM items), a.size > ALL (SELECT size FROM items WHERE id = 1) FROM items a JOIN items b ON a.id = b.id + 1 ORDER BY a.id
SELECT a = b, a IS DISTINCT FROM b FROM balances a, balances b WHERE a.id = 1 AND b.id < 3 ORDER BY b.id
SELECT id FROM t WHERE qty = (SELECT max(qty) FROM t) OR id = (SELECT min(id) FROM items WHERE amount > step) ORDER BY id
SELECT id FROM t WHERE id = (SELECT max(id) FROM (SELECT id FROM items WHERE id <= t.id) t) ORDER BY id
SELECT id FROM t WHERE id = (WITH c AS (SELECT id + 1 AS qty FROM items) SELECT qty AS step FROM c ORDER BY step LIMIT 1)
SELECT code FROM t GROUP BY code HAVING sum(qty) > (SELECT avg(qty) FROM t) AND code >= min(code) ORDER BY code = max(label), code
SELECT qty AS step, step AS qty FROM t GROUP BY t.qty, t.step HAVING qty > step ORDER BY qty > step, 1
SELECT qty > step AS more, grouping(qty > step), count(*) FROM t GROUP BY ROLLUP (qty > step) ORDER BY 1, 2
SELECT DISTINCT ON (qty > step) id, unnest(ARRAY[code]) = code FROM t ORDER BY qty > step, id
SELECT t.id, q.id FROM t LEFT JOIN LATERAL (SELECT id FROM items WHERE id > t.id ORDER BY id LIMIT 1) q ON q.id < t.qty ORDER BY 1
SELECT t.id, g.id FROM t LEFT JOIN gauges g ON g.id = t.id AND g.id IN (SELECT id FROM items WHERE amount < 3) ORDER BY 1
SELECT x = qty, x IN (SELECT id FROM items), qty IN (SELECT x) FROM t, (SELECT NULL::int AS x) q ORDER BY id
day1 IN (day2, '2024-02-29'), day1 BETWEEN '2024-01-01' AND day2, code = ANY (tags), code <> ALL (tags), tags = tags, code = ANY (string_to_array('k,Z', ',')), seen < sent, id IN (SELECT generate_series(1, 2))
WITH RECURSIVE r(n) AS (SELECT 1 UNION SELECT id + 1 FROM t, r WHERE id = n AND id IN (SELECT id FROM items)) SELECT n FROM r ORDER BY 1
FAILS SELECT id FROM gauges WHERE n IN (SELECT r, n FROM gauges)

-- Recursions that start with a star
WITH RECURSIVE r AS (SELECT * FROM balances WHERE id = 1 UNION ALL SELECT id + 1, amount / 8 FROM r WHERE id < 3) SELECT * FROM r
WITH RECURSIVE r AS (SELECT b.*, NULL::text AS s FROM balances b JOIN items i ON i.id = b.id WHERE b.id = 1 UNION ALL SELECT v.*, 'a' FROM rates v JOIN r ON v.id = r.id + 1) SELECT * FROM r
WITH RECURSIVE r AS (SELECT * FROM (SELECT 1.5 AS f, 1 AS id) q JOIN balances USING (id) UNION ALL SELECT id + 1, f / 8, amount * f FROM r WHERE id < 3) SELECT * FROM r
WITH RECURSIVE r(n) AS (SELECT * FROM unnest(ARRAY[1.5]) UNION ALL SELECT n / 8 FROM r WHERE n > 0.1) SELECT * FROM r
WITH RECURSIVE r AS (SELECT *, 1 AS depth FROM t WHERE id = 1 UNION ALL SELECT c.*, depth + 1 FROM t c JOIN r ON c.id = r.id + 1) SELECT price::text, depth FROM r
WITH RECURSIVE r AS (SELECT * FROM items WHERE id = 1 UNION ALL SELECT id + 1, size, doc, amount, share FROM r WHERE id < 2) SELECT id, size < 'm', doc ->> 'n', amount FROM r
WITH RECURSIVE r AS (SELECT * FROM (SELECT 1 AS id, 0.00000000000000000012::numeric(30,20) AS n) q UNION ALL SELECT id + 1, n FROM r WHERE id < 2) SELECT n > 0 FROM r
WITH RECURSIVE r AS (SELECT * FROM ledger UNION ALL SELECT id + 1 AS id, big, price FROM r WHERE id < 3) SELECT *, big::text AS s FROM r ORDER BY 1, 2
WITH RECURSIVE r AS (SELECT *, 1.0 AS f FROM ledger WHERE id = 1 UNION ALL SELECT c.id, c.big, c.price, f / 8 FROM ledger c JOIN r ON c.id = r.id + 1) SELECT big::text, f FROM r
WITH RECURSIVE r(n, v) AS (SELECT * FROM ledger WHERE id = 1 UNION SELECT i.id, r.v, price FROM r JOIN items i ON i.id = n + 1) SELECT n, v::text, price FROM r
WITH RECURSIVE r AS (SELECT * FROM ledger WHERE id = 1 UNION ALL SELECT id + 1, (big * id + 1)::numeric(38,0), price FROM r WHERE id < 3) SELECT big::text FROM r
WITH RECURSIVE r(n, v) AS (SELECT * FROM (VALUES (1, 1234567890123456789012345.5)) q UNION ALL SELECT n + 1, v * 2 - n FROM r WHERE n < 3) SELECT v::text FROM r
REFUSED WITH RECURSIVE r(n, v) AS (SELECT * FROM (VALUES (1, 1234567890123456789012345.5)) q UNION ALL SELECT n + 1, v * 0.5 FROM r WHERE n < 3) SELECT v FROM r
WITH RECURSIVE r AS (SELECT * FROM products WHERE id = 1 UNION ALL SELECT id + 1, a / 7, a FROM r WHERE id < 4) SELECT * FROM r
WITH RECURSIVE r AS (SELECT *, 1.0 AS f FROM products WHERE id = 1 UNION ALL SELECT id + 1, a + f, b, f / 7 FROM r WHERE id < 4) SELECT * FROM r
WITH RECURSIVE r AS (SELECT * FROM products WHERE id = 1 UNION ALL SELECT v.id, v.amount, r.b FROM r JOIN rates v ON v.id = r.id + 1) SELECT * FROM r
WITH RECURSIVE r AS (SELECT * FROM (SELECT 1 AS n, sum(views) AS total FROM t) q UNION ALL SELECT n + 1, total / 8 FROM r WHERE n < 3) SELECT * FROM r
WITH RECURSIVE r AS (SELECT * FROM (SELECT 1 AS "N") q UNION SELECT 2 FROM r) SELECT * FROM r
(WITH RECURSIVE r AS (SELECT * FROM products WHERE id = 1 UNION ALL SELECT id + 1, a + rate, b + qty FROM r WHERE id < 3) SELECT sum(a + b) FROM r)
(WITH RECURSIVE r AS (SELECT * FROM balances b WHERE b.id = t.id UNION ALL SELECT id + 1, amount / 8 FROM r WHERE id < 3) SELECT sum(amount) FROM r)

-- Labels that are compared with an expression
FAILS SELECT max(size) = 'xs' FROM items
FAILS SELECT id FROM items WHERE coalesce(size, 's') NOT IN ('m', 'xs')
FAILS SELECT 'xs' <> (SELECT size FROM items WHERE id = 1)
FAILS SELECT 's'::size = 'xs'
SELECT coalesce(size, 's') IN ('s', '2xl'), lag(size) OVER (ORDER BY id) = 'l', size::text = 'xs', CASE nullif(size, 'm') WHEN 's' THEN 1 END FROM items ORDER BY id
coalesce(label, code) = 'east', coalesce(paid, false) = 't', tags[1] IN ('a', 'b'), (SELECT max(label) FROM t u WHERE u.id = t.id) = 'east', current_user = 'none'
(SELECT count(*) FROM items i WHERE coalesce(t.label, 'x') = 'east' OR CASE WHEN i.id = t.id THEN code END IN ('k', 'Z')), EXISTS (SELECT 1 FROM items WHERE (SELECT t.code) = 'k')
SELECT coalesce(a.code, b.code) = 'k', count(*) FILTER (WHERE nullif(a.label, '') <> 'east'), (SELECT max(a.label) = 'east') FROM t a LEFT JOIN t b ON coalesce(a.code, b.code) = 'Z' GROUP BY coalesce(a.code, b.code) HAVING min(a.label) <> 'x' ORDER BY 1, 2, 3
SELECT id FROM t WHERE id IN (WITH c AS (SELECT id FROM items) SELECT id FROM c WHERE c.id IN (SELECT g.id FROM gauges g WHERE g.i < qty) ORDER BY 1 LIMIT 2) AND code NOT IN (SELECT unnest(tags)) ORDER BY id

-- Factors with more than 18 decimal places
SELECT w * 1000000000000000 AS a, -2500000000000000.5 * w AS b, w * (qty * 0) AS c FROM (SELECT 0.00000000000000000001::numeric(38, 30) AS w, qty FROM t) s ORDER BY c

-- A product that would retain fewer than 6 digits
REFUSED SELECT 0.0000000001 * 0.0000000001
REFUSED SELECT 1e-10 * 1e-10
REFUSED SELECT 1e-10::numeric * 1e-10::numeric
REFUSED SELECT 0.0000000015 * 0.000000001
REFUSED SELECT 0.0000001234567 * 0.0000001234567
REFUSED rate * -0.0000000000000001
REFUSED 0.00000000000000000001::numeric(38, 30) * qty
(rate - rate) * 0.0000000000000001, rate * 0.0000000000010, round((price / 3 * 3 - price) * 0.01, 6)
0.0000004234567 * 0.0000004234567, 0.0000000015::numeric * 0.000000001, rate * rate * 0.000123457, 0.0000000010 * 0.000000001, (price / 3 * 3 - price) * (price / 7 * 7 - price), (rate / 16 - 0.0000456) * (rate / 16 - 0.0000456)
SELECT trunc(x, 2) = 0.99, round(x, 20) = x, trunc(x, 19) < x, round(x, 19) = 1, trunc(x, -1), round(75.12345678901234567891, -2), round(49.99999999999999999999, -2), round(1.5, 19), round('1.25', 19) FROM (VALUES (0.99999999999999999999)) v(x)

-- Floating-point overflow and underflow
FAILS '1e400'::float8
FAILS ' 1e40 '::real
FAILS ('1e40' || abs(qty))::float8
FAILS ('1e4' || abs(qty))::real
FAILS score > 1e400
FAILS score + '1e400'
FAILS ('{"a": 1e400}'::jsonb -> 'a')::float8
FAILS '{1e400}'::float8[]
FAILS string_to_array('1,1e400', ',')::float8[]
FAILS SELECT x::float8[][] FROM (SELECT ARRAY[ARRAY['1e400']] AS x) q
FAILS SELECT x::float8[] FROM (SELECT ARRAY[ARRAY[ARRAY['1e400']]] AS x) q
FAILS (1, '1e400') IN (SELECT id, score FROM t)
FAILS '1e-400'::float8
FAILS ' -0.001e-47'::real
FAILS 1e-50::real
FAILS (1e-50::float8 * abs(qty))::real
FAILS ('1e-40' || abs(qty))::float8
FAILS ('{"a": 1e-400}'::jsonb -> 'a')::float8
FAILS score > '1e-400'
SELECT round(score::numeric, 1) FROM t GROUP BY score::numeric ORDER BY 1
SELECT qty::numeric::int, trunc(qty::numeric, 1), round(sum(score)::numeric, 2) FROM t GROUP BY qty::numeric ORDER BY 1
SELECT price::numeric FROM t GROUP BY 1 ORDER BY round(price::numeric, 1), 1
SELECT round(price::numeric, 1), count(*) FROM t GROUP BY ROLLUP (price::numeric) ORDER BY 1, 2
SELECT round(price::numeric, 1), count(*) FROM t GROUP BY round(price::numeric, 1) ORDER BY 1
FAILS ARRAY[1e-50]::float8[]::real[]
FAILS coalesce(weight, '1e-50')
FAILS SELECT x::real[] FROM (SELECT ARRAY[1e-50::float8] AS x) q
'0e-400'::float8 = 0, ('0.00e' || abs(qty))::real = 0, 1e-45::real > 0, '5e-324'::float8 > 0, (score * 0)::real = 0, score::real, score > '1e-50', label = '12e-4567'
SELECT (x::real[])[2], (y::float8[][][])[1][1][1] FROM (SELECT ARRAY[0, 1.5, NULL]::float8[] AS x, ARRAY[ARRAY[ARRAY['1e300', 'NaN']]] AS y) q
FAILS score < '1e400'
FAILS weight < '1.5e39'
FAILS score IN ('1', '1e400')
FAILS (score, 1) < ('1e400', 1)
FAILS coalesce(score, '1e400')
FAILS coalesce(NULL::float8, '-1e400')
FAILS greatest(weight, '1e39')
FAILS CASE WHEN paid THEN score ELSE '1e400' END
FAILS nullif(score, '1e400')
FAILS ARRAY[score, '1e400']
FAILS ARRAY[score] || '{1e400}'
FAILS score < ANY ('{1e400}')
FAILS lag(score, 1, '1e400') OVER (ORDER BY id)
FAILS sqrt('1e400')
FAILS ceil('1e400')
FAILS power(score, '1e400')
FAILS atan2(score, '1e400')
FAILS SELECT score FROM t UNION ALL SELECT '1e400'
FAILS VALUES (1.5::float8), ('1e400')
label = '12e4567', coalesce(label, '12e4567'), tags || '{12e4567}', lag(label, 1, '12e4567') OVER (ORDER BY id), score < '1e39', coalesce(score, '1e39'), ARRAY[score] || '{1e39}'
SELECT array_agg(label) @> '{12e4567}', max(label) > '12e4567', coalesce(min(label), '12e4567'), (SELECT tags FROM t WHERE id = 2) || '{12e4567}', (SELECT max(code) FROM t) = '12e4567' FROM t
(SELECT count(*) FROM t u WHERE t.label <> '12e4567' AND coalesce(t.code, '12e4567') = u.code), label = ANY ('{east,12e4567}'), (id, label) IN ((3, 'east'), (1, '12e4567'))
SELECT coalesce(label, '12e4567'), label NOT IN ('12e4567', 'east') FROM t GROUP BY coalesce(label, '12e4567'), label NOT IN ('12e4567', 'east') ORDER BY 1
SELECT label = '12e4567' AND count(*) > 1 FROM t GROUP BY label = '12e4567' ORDER BY 1
VALUES (1::real), (2::float8), ('1e39')
FAILS SELECT max(score) > '1e400' FROM t
FAILS '1e400' > ALL (SELECT score FROM t)
'12e4567' IN (SELECT label FROM t), '12e4567' IN (SELECT u.label FROM t u WHERE u.id = t.id UNION SELECT '12e4567')
FAILS SELECT 1 FROM t WHERE id < 0 AND ARRAY[score] @> '{1e400}'
SELECT label FROM t WHERE id = 1 UNION ALL SELECT '12e4567' ORDER BY 1
SELECT (x::float8[][])[1][2] FROM (SELECT ARRAY[ARRAY['1', 'Infinity']] AS x) q
FAILS 1 / (score * 1e308)
FAILS score * '1e308' > 0
FAILS score * '1e-308' * '1e-308'
FAILS '1e308'::float8 + '1e308'::float8
FAILS '-1e308'::float8 - '1e308'::float8
FAILS '1e-308'::float8 * '1e-308'::float8
FAILS qty / '1e-308'::float8
FAILS paid + 2::float8
FAILS qty::text - 2::float8
FAILS 2::float8 / paid
weight + 0.1::float8, 0.1::float8 - price, views + 0.5::float8, 3::float8 / weight, 3::float8 / rate, 7 / 2::float8, 0.1 * 3::float8, 2::float8 + NULL, 2::float8 * '3'
FAILS SELECT x + x FROM (VALUES ('1e308'::float8)) v(x)
FAILS SELECT x + '1e308' FROM (VALUES ('1e308'::float8)) v(x)
FAILS SELECT x + x FROM (VALUES ('3e38'::real)) v(x)
FAILS SELECT -x - x FROM (VALUES ('3e38'::real)) v(x)
FAILS SELECT x * x FROM (VALUES ('1e-30'::real)) v(x)
FAILS SELECT x / y FROM (VALUES ('1e-300'::float8, '1e300'::float8)) v(x, y)
FAILS SELECT y / x FROM (VALUES ('1e-30'::real, '1e30'::real)) v(x, y)
FAILS degrees('1e308'::float8)
FAILS radians('5e-324'::float8)
FAILS SELECT sum(x) > 0 FROM (VALUES ('1e308'::float8), ('1e308')) v(x)
FAILS SELECT sum(x::float8) FROM (VALUES ('-1e308'), ('-1e308')) v(x)
FAILS SELECT sum(x * 1 * 1), avg(x * 1 * 1) FROM (VALUES ('1e308'::float8), ('1e308')) v(x)
FAILS SELECT avg(x) FROM (VALUES ('1e308'::float8), ('1e308')) v(x)
FAILS SELECT sum(x) OVER (ORDER BY i) FROM (VALUES (1, '1e308'::float8), (2, '1e308')) v(i, x)
FAILS SELECT var_pop(x) FROM (VALUES ('1e200'::float8), ('-1e200')) v(x)
FAILS SELECT corr(x, x) FROM (VALUES ('1e200'::float8), ('-1e200')) v(x)
FAILS SELECT covar_pop(x, x) FROM (VALUES ('1e200'::float8), ('-1e200')) v(x)
score * 'NaN', score + 'Infinity', score / 'Infinity' = 0, 'Infinity'::float8 * score, 'inf'::float8 - 'inf'::float8, score * 0 = 0, 0 / score = 0, score * '1e300', score * NULL, NULL / 2::float8
lower('-INF')::real, ('1e3' || 0 * qty)::float8, '5e-324'::float8 > 0, (body::jsonb -> 'p' -> 'q')::float8, score::real
string_to_array('1,inf', ',')::float8[], (gone - seen) * 2::float8, 2::float8 * (gone - seen), (gone - seen) / 2::float8, degrees(score), radians(qty), radians(0)
UNTYPED price * '3.14159265358979323846264338327950288419716', price * '1e-40' > 0
weight * 'Infinity', weight + 'NaN', weight - '1e-40', '1e-40' * weight
FAILS SELECT x + '1e38' FROM (VALUES ('3e38'::real)) v(x)
SELECT sum(x), avg(x), stddev(x), covar_pop(x, x), sum(DISTINCT x ORDER BY x) FROM (VALUES ('inf'::float8), ('1')) v(x)
SELECT avg(x) FILTER (WHERE x < 5), stddev(x) FILTER (WHERE x < 5), corr(x, i) FILTER (WHERE x < 5), sum(x) FROM (VALUES (1, '1e308'::float8), (2, '1'), (3, '2')) v(i, x)
SELECT sum(sum(score)) OVER (), max(score) * min(score), max(score) + min(score), max(score)::real, regr_avgx(qty, score), covar_samp(weight, views) FROM t
SELECT (SELECT max(b.score * a.score + a.score::float8) FROM t b WHERE b.score / a.score > 0) AS m FROM t a ORDER BY id

-- An alias in GROUP BY that a macro could use for the parameter of a lambda
SELECT qty AS item, step AS i, array_remove(array_agg(step), 4), array_positions(array_agg(step), 4), array_replace(array_agg(step), 4, 0) FROM t WHERE id < 4 GROUP BY item, i ORDER BY 1
SELECT label AS name, code AS content, json_typeof(to_json(max(qty))), to_json(min(qty))::text, sum(score) / 2 FROM t WHERE id < 4 GROUP BY name, content ORDER BY 1
