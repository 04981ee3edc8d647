-- Aggregates, names and types
SELECT count(*), count(qty), count(1), sum(qty), sum(big), sum(price), sum(weight), min(region), max(ts), max(odd), sum(odd) FROM sales
SELECT count(*), count(DISTINCT qty), sum(price), avg(qty), avg(price), avg(weight), min(ts), median(qty) FROM sales WHERE region = 'none'
SELECT qty, count_if(qty > 3), count_if(shop > 3) FILTER (item > 9) FROM sales GROUP BY 1
SELECT avg(big), avg(price), avg(qty), avg(weight), avg(qty::SMALLINT), avg(qty::TINYINT), avg(big::HUGEINT), avg(weight::FLOAT) FROM sales
SELECT day, shop, avg(price) FROM sales GROUP BY ALL
SELECT day, mean(big), mean(price), mean(qty::TINYINT), mean(qty::SMALLINT) FROM sales GROUP BY 1
SELECT day, avg(big) FILTER (qty > 1), avg(price) FILTER (qty > 1), avg(price) FILTER (qty > 99), avg(qty * 0.1) FILTER (shop > 1) FROM sales GROUP BY 1
SELECT day, grouping(day), avg(big), avg(price), avg(price::DECIMAL(38, 20)), avg(qty::DECIMAL(3, 1)) FROM sales GROUP BY ROLLUP (day)
SELECT day, avg(CASE WHEN qty >= 5 THEN 1.0 ELSE 0.0 END), avg(price::DECIMAL(38, 20)), avg(big * price), avg(qty::DECIMAL(9, 0)) FROM sales GROUP BY 1
SELECT REGION, s.shop, SUM( s.qty )/Count(*), -sum(price * -1.5), sum(qty)::text || 'é''' FROM sales s GROUP BY 1, shop
SELECT count(*) FILTER (qty > 3), avg(price) FILTER (WHERE shop IN (1, 2)), sum(qty) FILTER (false), bool_and(qty > 0), bool_or(qty > 10) FROM sales
SELECT region, count(DISTINCT shop), sum(DISTINCT qty) FILTER (price > 70), count(DISTINCT odd), count(*) FROM sales GROUP BY 1
SELECT day, median(qty), median(price), median(region), median(big), quantile_disc(price, 0.7), quantile(qty, 0), quantile_disc(qty, 1) FROM sales GROUP BY 1
SELECT day, shop, quantile_cont(qty, 0.9), quantile_cont(big, 0.33), quantile_cont(price / 1, 0.1) FILTER (qty > 8) FROM sales WHERE item > 0 GROUP BY ALL
SELECT day, shop, quantile_cont(odd + 1, 0.6), median(odd + 1), median(ts), median(day) FROM sales GROUP BY ALL
-- Clauses
SELECT upper(region) AS r, sum(qty) AS qty, count(*) AS n, n + 1 FROM sales WHERE r <> 'R1' GROUP BY r HAVING qty > 10 AND max(price) > 1 ORDER BY qty DESC, r LIMIT 2
SELECT qty // 4 AS qty, count(*) FROM sales GROUP BY qty ORDER BY qty, 2
SELECT -qty AS qty, count(*) FROM sales GROUP BY sales.qty ORDER BY qty + 0
SELECT shop AS item, item AS shop, count(*) FROM sales GROUP BY 1, 2 ORDER BY item, sales.item
SELECT region, shop, grouping(region, shop), count(*), count(DISTINCT shop), avg(qty) FROM sales GROUP BY CUBE (region, shop) ORDER BY ALL
SELECT region, sum(sum(qty)) OVER w, count(*) OVER () FROM sales GROUP BY 1 WINDOW w AS (ORDER BY region) QUALIFY rank() OVER (ORDER BY sum(price)) < 4
SELECT DISTINCT ON (region) region, shop, sum(big) FROM sales GROUP BY ALL ORDER BY region, sum(big)
SELECT 'a', 1e3, true, INTERVAL 1 DAY, DATE '2024-01-01', -2, count(*) FROM sales WHERE false GROUP BY 1
SELECT region FROM sales GROUP BY region
SELECT CASE shop WHEN 1 THEN 'a' ELSE 'b' END, extract(year FROM ts), trim(region), substring(region FROM 2), if(qty > 1, 1, 2), nullif(item, 1), count(*) FROM sales GROUP BY ALL
SELECT CAST(greatest(-4, least(9, floor(price / 5) * 5)) AS INTEGER), floor(weight), count(*) FROM sales GROUP BY 1, 2
SELECT isodow(ts), hour(ts), substr(dayname(min(ts)), 1, 3) FROM sales WHERE hour(ts) >= 5 GROUP BY 1, 2
SELECT odd::VARCHAR, count(*) FROM sales WHERE odd >= 0 AND 1 / odd < 5 GROUP BY 1
SELECT count(*) FROM sales WHERE (region IN ('r1', NULL)) IS NOT TRUE AND (qty NOT BETWEEN 2 AND 4 OR shop < item) AND price > 9.5 AND region NOT LIKE '%2' AND ts IS NOT NULL
SELECT count(*) FROM sales WHERE region >= pg_op_filter_value('r2', region) AND shop NOT IN (1, 2)
SELECT count(*) FROM sales WHERE shop IN ('1') OR shop IN ('2.5') AND NOT regexp_full_match(typeof(shop), '[A-Z]*INT(EGER)?')
-- Subqueries, common table expressions and views
WITH a AS (SELECT region, count(*) AS n FROM sales GROUP BY 1), b AS (SELECT sum(qty) FROM sales) SELECT *, (SELECT sum(n) FROM a) FROM a, b
SELECT (SELECT max(qty) FROM sales) + 1 UNION ALL SELECT count(*) FROM sales
SELECT sum(qty) FROM sales WHERE day = (SELECT max(day) FROM sales)
SELECT sum(qty) FROM sales WHERE shop IN (SELECT id FROM shops WHERE city = 'c1') -- reads tables
SELECT city, (SELECT count(*) FROM sales WHERE shop = s.id + 4) AS n FROM shops s -- reads tables
WITH sales(r, v) AS (SELECT region, qty + 1 FROM sales WHERE shop > 1) SELECT x, sum(v) FROM sales t(x) GROUP BY 1
SELECT one, count(*) FROM (SELECT *, 1 AS one FROM sales) WHERE qty > 99 GROUP BY ALL
SELECT area, avg(twice) FROM large GROUP BY 1
SELECT a, t.twice, (SELECT max(twice) FROM totals) FROM totals t(a) WHERE twice > 0
-- Joins
SELECT city, kind, item, sum(price), sum(area) FROM sales LEFT JOIN shops s ON shop = s.id AND area > 0 JOIN items USING (item) GROUP BY ALL
SELECT city, count(*) FROM sales f, shops s WHERE f.shop = s.id AND qty = 2 GROUP BY 1
SELECT city, count(*) FROM sales LEFT JOIN (SELECT id AS k, city FROM shops WHERE area > 20) ON shop = k GROUP BY 1
SELECT c, count(*) FROM sales LEFT JOIN (SELECT id AS k, coalesce(city, '') AS c FROM shops) ON shop = k GROUP BY 1 -- reads tables
WITH best AS (SELECT shop AS v FROM sales GROUP BY 1 ORDER BY sum(big) LIMIT 2) SELECT v, avg(qty) FROM sales LEFT JOIN best ON shop IS NOT DISTINCT FROM v GROUP BY v
-- Output of the structured query compiler, and an expanded model
WITH "_join_s" AS ( SELECT "s"."id" AS "s.id", "s"."city" AS "s.city" FROM "main"."shops" AS "s" WHERE "s"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "s"."id") = 1 THEN '1' ELSE 'the key of the join s in the model m is not unique' END AS INTEGER) = 1 ), "_join_i" AS ( SELECT "i"."id" AS "i.id", "i"."kind" AS "i.kind" FROM "main"."items" AS "i" WHERE "i"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "i"."id") = 1 THEN '1' ELSE 'the key of the join i in the model m is not unique' END AS INTEGER) = 1 ) SELECT "i.kind" AS "i.kind", sum((price * qty)) AS "rev", count(*) AS "count" FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" LEFT JOIN "_join_i" ON "sales"."item" = "i.id" WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15' GROUP BY "i.kind" ORDER BY "i.kind" NULLS LAST
WITH "_join_s" AS ( SELECT "s"."id" AS "s.id", "s"."city" AS "s.city" FROM "main"."shops" AS "s" WHERE "s"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "s"."id") = 1 THEN '1' ELSE 'the key of the join s in the model m is not unique' END AS INTEGER) = 1 ), "_join_i" AS ( SELECT "i"."id" AS "i.id", "i"."kind" AS "i.kind" FROM "main"."items" AS "i" WHERE "i"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "i"."id") = 1 THEN '1' ELSE 'the key of the join i in the model m is not unique' END AS INTEGER) = 1 ), _top0 AS ( SELECT "sales"."region" AS _v0, row_number() OVER (ORDER BY sum((price * qty)) DESC NULLS LAST, "sales"."region" NULLS LAST) AS _r0 FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" LEFT JOIN "_join_i" ON "sales"."item" = "i.id" WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15' GROUP BY "sales"."region" ORDER BY _r0 LIMIT 2 ), _groups AS ( SELECT _v0 AS _d0, CASE WHEN GROUPING(_v0) = 1 THEN 't' ELSE CASE WHEN _r0 IS NULL THEN 'o' ELSE 'v' END END AS _g0, "i.kind" AS _d1, CASE WHEN GROUPING("i.kind") = 1 THEN 't' ELSE 'v' END AS _g1, sum((price * qty)) AS _m0 FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" LEFT JOIN "_join_i" ON "sales"."item" = "i.id" LEFT JOIN _top0 ON "sales"."region" IS NOT DISTINCT FROM _v0 WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15' GROUP BY GROUPING SETS ((), (_v0, _r0), (_v0, _r0, "i.kind")) ) SELECT _groups._d0 AS "region", _groups._d1 AS "i.kind", _groups._m0 AS "rev", _groups._g0 || _groups._g1 AS _grouping FROM _groups LEFT JOIN _top0 ON _groups._d0 IS NOT DISTINCT FROM _v0 ORDER BY strpos('vot', _groups._g0), _r0, _groups._d0 NULLS LAST, strpos('vot', _groups._g1), _groups._d1 NULLS LAST
WITH "_join_s" AS ( SELECT "s"."id" AS "s.id", "s"."city" AS "s.city" FROM "main"."shops" AS "s" WHERE "s"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "s"."id") = 1 THEN '1' ELSE 'the key of the join s in the model m is not unique' END AS INTEGER) = 1 ) SELECT dayname("sales"."ts") AS "ts", quantile_cont("sales"."qty" / 1, 0.9) AS "p90_qty" FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15' GROUP BY dayname("sales"."ts") ORDER BY list_position(['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY','SUNDAY'], upper(dayname("sales"."ts"))) NULLS LAST
WITH "_join_s" AS ( SELECT "s"."id" AS "s.id", "s"."city" AS "s.city" FROM "main"."shops" AS "s" WHERE "s"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "s"."id") = 1 THEN '1' ELSE 'the key of the join s in the model m is not unique' END AS INTEGER) = 1 ), _groups AS ( SELECT round((round("sales"."price" / 2.5) - CAST((round(round("sales"."price" / 2.5) * 2.5, 1) - "sales"."price") / 2.5 > 5e-10 AS INTEGER)) * 2.5, 1) AS _d0, 'v' AS _g0, sum((price * qty)) AS _m0 FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15' GROUP BY round((round("sales"."price" / 2.5) - CAST((round(round("sales"."price" / 2.5) * 2.5, 1) - "sales"."price") / 2.5 > 5e-10 AS INTEGER)) * 2.5, 1) ), _pass1 AS ( SELECT sum((price * qty)) AS _m FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15' ) SELECT _groups._d0 AS "price", _groups._m0 / nullif(_pass1._m, 0) AS "rev" FROM _groups LEFT JOIN _pass1 ON true ORDER BY _groups._d0 NULLS LAST
WITH "_join_s" AS ( SELECT "s"."id" AS "s.id", "s"."area" AS "s.area", "s"."city" AS "s.city" FROM "main"."shops" AS "s" WHERE "s"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "s"."id") = 1 THEN '1' ELSE 'the key of the join s in the model m is not unique' END AS INTEGER) = 1 ) SELECT list_aggregate(list_transform(list(DISTINCT {'k': "s.id", 'v': "s.area"}) FILTER (WHERE "s.area" IS NOT NULL AND "s.id" IS NOT NULL), lambda _row: _row['v']), 'sum') AS "sum_s.area", count(DISTINCT "s.id") FILTER (WHERE "s.area" IS NOT NULL AND "s.id" IS NOT NULL) AS "count_s.area" FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15'
SELECT "s.city", sum(net) FROM (WITH "_join_s" AS ( SELECT "s"."id" AS "s.id", "s"."city" AS "s.city" FROM "main"."shops" AS "s" WHERE "s"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "s"."id") = 1 THEN '1' ELSE 'the key of the join s in the model m is not unique' END AS INTEGER) = 1 ) SELECT *, (price * qty) AS "net" FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id") AS m GROUP BY 1
-- Shadowing, correlation, outer joins, samples, grouping sets, empty input, casts and printing
SELECT sum(qty) AS shop FROM sales GROUP BY shop ORDER BY -shop
SELECT sum(qty) AS shop FROM sales GROUP BY shop % 3 ORDER BY shop % 3
SELECT sum(qty) AS qty FROM sales GROUP BY shop HAVING sum(qty) > 1100 ORDER BY max(qty), qty
SELECT -shop AS shop, rank() OVER (ORDER BY shop) FROM sales GROUP BY sales.shop
SELECT -shop AS qty, count(*) FROM sales GROUP BY shop HAVING max(qty) > 0
SELECT -shop AS qty, count(*) FROM sales GROUP BY shop QUALIFY sum(max(qty)) OVER () > 0
SELECT DISTINCT ON (shop) shop % 2 AS shop, count(*) FROM sales GROUP BY sales.shop ORDER BY shop, 2
SELECT shop AS s, count(*) FROM sales WHERE EXISTS (FROM shops WHERE area = s * 10) GROUP BY s -- reads tables
SELECT id, (SELECT count(*) FROM sales WHERE qty > area) FROM shops -- reads tables
SELECT id, (SELECT avg(qty) FROM sales WHERE qty = area) FROM shops -- reads tables
SELECT id, (SELECT count(*) + 1 FROM sales WHERE qty = area HAVING count(*) = 0) FROM shops -- reads tables
SELECT id FROM shops WHERE 0 IN (SELECT count(*) FROM sales WHERE qty = area) -- reads tables
SELECT id, n FROM shops, LATERAL (SELECT count(*) AS n FROM sales WHERE qty = area) -- reads tables
SELECT id, n FROM shops LEFT JOIN LATERAL (SELECT count(*) AS n FROM sales WHERE qty = area GROUP BY ROLLUP (shop)) ON true -- reads tables
SELECT (SELECT count(*) AS qty FROM sales HAVING qty > 5) FROM (SELECT 1 AS qty)
SELECT sum(qty) AS qty FROM sales JOIN (SELECT 1 AS v) ON shop = v HAVING qty > 5
SELECT count(*), sum(qty) FROM sales LEFT JOIN (VALUES (1), (1), (NULL)) t(v) ON shop = v WHERE v IS NULL OR qty > 1
SELECT count(*) FROM sales JOIN (SELECT 0 AS v) ON odd = v
SELECT count(*) FROM sales WHERE qty NOT IN (SELECT NULL) OR qty > ALL (SELECT 3)
SELECT count(*), count(s.id), count(1) FROM sales LEFT JOIN shops s ON shop = s.id AND qty > 3 WHERE city IS NULL
SELECT city, count(qty), count(*) FROM shops s LEFT JOIN (FROM sales WHERE shop > 3) ON shop = s.id GROUP BY 1
SELECT count(*) FROM (FROM sales WHERE qty > 3) LEFT JOIN (FROM shops WHERE false) s ON shop = s.id
SELECT item, i.item AS j, count(*) FROM sales LEFT JOIN items i USING (item) GROUP BY ROLLUP (item, j)
SELECT count(*) FROM sales f CROSS JOIN shops s LEFT JOIN items i ON i.id = qty WHERE f.shop = s.id AND i.id IS NULL
SELECT count(*) FROM sales, (FROM shops) TABLESAMPLE 2 ROWS -- reads tables
SELECT (SELECT count(*) FROM sales) AS n FROM shops TABLESAMPLE 2 ROWS -- reads tables
SELECT id, (SELECT count(*) FROM sales) AS n FROM sales USING SAMPLE 1% (bernoulli, 3) -- reads tables
SELECT id, (SELECT count(*) FROM sales) AS n FROM sales TABLESAMPLE reservoir(3 ROWS) REPEATABLE (4) -- reads tables
SELECT sum(z) FROM (SELECT shop AS qty, qty AS z FROM sales WHERE qty > 3)
SELECT shop, count(*) FROM sales GROUP BY GROUPING SETS ((shop), (shop), (), ())
SELECT shop, count(*), avg(qty), count(DISTINCT shop) FROM sales WHERE false GROUP BY ROLLUP (shop)
SELECT count(*), avg(price) FROM sales GROUP BY ()
SELECT count(*) FROM sales GROUP BY GROUPING SETS ((), ())
SELECT shop, coalesce(shop, -1), sum(shop), count(*) FILTER (shop IS NULL) FROM sales GROUP BY ROLLUP (shop) HAVING shop IS NULL
SELECT shop, shop + 1, count(*) FROM sales GROUP BY CUBE (shop, shop + 1)
SELECT shop::INT4, shop::INTEGER, count(*) FROM sales GROUP BY CUBE (shop, shop::INT)
SELECT shop::TEXT, count(*) FROM sales GROUP BY CUBE (shop, shop::VARCHAR)
SELECT shop > 1 OR qty > 1 AS x, count(*) FROM sales GROUP BY GROUPING SETS ((shop, qty), (qty > 1 OR shop > 1))
SELECT 'x' AS k, shop, count(*) FROM sales GROUP BY ROLLUP (k, shop)
SELECT year(ts), month(ts), grouping(month(ts)), count(*) FROM sales GROUP BY ROLLUP (year(ts), month(ts))
SELECT shop, item, median(qty) FROM sales GROUP BY (shop, item)
SELECT median(qty) FROM sales GROUP BY [shop, item]
SELECT shop, median(qty) FROM sales GROUP BY +1, shop
SELECT median(qty) FROM sales WHERE false GROUP BY 'a' || 'b'
SELECT 1 FROM sales HAVING true
SELECT 1 FROM sales GROUP BY ()
SELECT 1, count(*) FROM sales WHERE false GROUP BY ALL
SELECT count(NULL), count(DISTINCT 1), sum(DISTINCT 2), max('a'), sum(1), avg(2), min(1.50), sum(NULL::INT) FROM sales
SELECT count_if(qty > 1), bool_and(qty > 1), sum(1), max(2) FROM sales WHERE qty > 99
SELECT region || NULL, coalesce(region || NULL, 'a'), count(*) FROM sales GROUP BY 1
SELECT count_if(DISTINCT qty > 3), avg(DISTINCT price), min(DISTINCT qty) FROM sales
SELECT sum(qty * 1e0), sum(qty * 1.50), sum(qty * 1_000), sum(qty * 1.), max(qty * .5), max(qty + 99999999999999999999), min(-2147483648 + qty) FROM sales
SELECT count(*) * 1e0, count(*) * 1.50, count(*) * 1., -2 ** count(DISTINCT shop), (-2)::VARCHAR, - -count(*) FROM sales
SELECT count(*) FROM sales WHERE weight::FLOAT = 0.125 OR price = '1.005' OR qty IN ('1', 2.0)
SELECT count(*) FROM sales WHERE qty IN [1, 2] AND region SIMILAR TO 'r[12]' AND region NOT IN ('a')
SELECT to_json(row(shop, item)), count(*) FROM sales GROUP BY shop, item
SELECT {'a': shop, 'n': count(*)}, [shop, count(*)][2], struct_pack(b := shop) FROM sales GROUP BY shop
SELECT format('{}', shop), E'a\nb\\', $$'$$, x'41', count(*) FROM sales GROUP BY shop
SELECT to_days(qty), count(*) FROM sales GROUP BY 1
SELECT shop, count(*) FROM sales GROUP BY 1 ORDER BY 1 DESC NULLS FIRST LIMIT 50% OFFSET 1
SELECT shop, count(*) FROM sales GROUP BY 1 ORDER BY ALL DESC FETCH FIRST 2 ROWS ONLY
SELECT shop, sum(count(*)) OVER (ORDER BY shop GROUPS 1 PRECEDING EXCLUDE CURRENT ROW), lag(nullif(shop, 2), 1, -1 IGNORE NULLS) OVER (ORDER BY shop), count(DISTINCT max(qty)) FILTER (shop > 1) OVER () FROM sales GROUP BY 1
SELECT shop, sum(count(*)) OVER (ORDER BY max(qty) ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING) a, sum(count(*)) OVER (ORDER BY shop RANGE BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) b, sum(count(*)) OVER (ORDER BY shop RANGE UNBOUNDED PRECEDING EXCLUDE GROUP) c, first_value(shop ORDER BY shop DESC) OVER () d, count(*) OVER (ROWS UNBOUNDED PRECEDING) > 8 AND false e FROM sales GROUP BY 1
SELECT max(qty) FROM sales GROUP BY shop EXCEPT ALL SELECT 11 INTERSECT ALL SELECT 11
SELECT count(*), shop FROM sales GROUP BY 2 UNION ALL BY NAME SELECT count(*) FROM shops
SELECT * FROM (SELECT count(*), count(*), s.shop, s.shop FROM sales s GROUP BY 3)
SELECT CASE count(*) WHEN 1 THEN 'a' WHEN 2000 THEN 'b' END, count(*) BETWEEN 1 AND 2, count(*) IS NOT NULL, INTERVAL (count(*)) DAY FROM sales
SELECT s.a, (s).n FROM (SELECT {'a': 1, 'n': count(*)} AS s FROM sales)
WITH a AS (FROM sales WHERE qty > 3) SELECT * FROM (WITH sales AS (FROM shops) SELECT count(*) FROM a)
WITH a AS (FROM shops), shops AS (FROM sales) SELECT count(*) FROM a
WITH shops AS (FROM sales) SELECT count(*) FROM main.shops
SELECT quantile_disc(qty, 0.1), quantile_disc(id, 0.07), quantile_cont(id, 0.07), median(weight::FLOAT), median(qty > 3), median(tz), quantile_cont(big::HUGEINT * 999, 0.3) FROM sales WHERE id < 100
SELECT shop, quantile_cont(odd, 0.7), median(qty) FILTER (false) FROM sales GROUP BY 1
SELECT odd, count(*) FROM sales WHERE odd::VARCHAR = '-0.0' GROUP BY 1
SELECT qty, min(odd), sum(odd), avg(odd) FROM sales WHERE odd::VARCHAR = '-0.0' GROUP BY 1
SELECT avg(price), avg(big) FROM sales WHERE shop = 1 GROUP BY ALL
SELECT count(*) FROM sales WHERE '2024-03-05' BETWEEN ts AND tz
SELECT count(*) FROM sales WHERE ts NOT BETWEEN DATE '2024-03-05' AND '2024-03-06 23:59:59.999999'
SELECT count(*) FROM sales WHERE ts >= DATE '2024-03-05' + INTERVAL 1.5 DAY
SELECT count(*) FROM sales WHERE ts >= DATE '2024-03-05' + INTERVAL '1.5 days'
SELECT count(*) FROM sales WHERE ts >= '2024-03-05 00:00:00+05:30'
SELECT count(*) FROM sales WHERE ts < '2024-03-05 24:00:00' AND ts > '2024-03-01 10:59:59.999999'
SELECT count(*) FROM sales WHERE date_trunc('month', ts) > '2024-02-05' AND date_trunc('day', ts) <> '2024-03-05 01:00'
-- Statements that must not share a cached text
SELECT count(*) + 1 AS n FROM sales WHERE qty = 1
SELECT count(*) + 1 AS n FROM sales WHERE qty = 2
SELECT count(*) + 1 AS N FROM sales WHERE qty = 2
SELECT count(*) + 1.0 AS N FROM sales WHERE qty = 2
SELECT count(*) + 1.00 AS N FROM sales WHERE qty = 2
SELECT count(*) + '1' AS N FROM sales WHERE qty = 2
SELECT count(*) FROM sales JOIN (SELECT * FROM (VALUES (1)) o(v) UNION SELECT 2 AS shop) t ON shop = v
