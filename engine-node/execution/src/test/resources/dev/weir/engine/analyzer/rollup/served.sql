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
WITH "_join_s" AS ( SELECT "s"."id" AS "s.id", "s"."city" AS "s.city" FROM "main"."shops" AS "s" WHERE "s"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "s"."id") = 1 THEN '1' ELSE 'the key of the join s in the model m is not unique' END AS INTEGER) = 1 ), _groups AS ( SELECT round(floor(round("sales"."price" / 2.5, 9)) * 2.5, 1) AS _d0, 'v' AS _g0, sum((price * qty)) AS _m0 FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15' GROUP BY round(floor(round("sales"."price" / 2.5, 9)) * 2.5, 1) ), _pass1 AS ( SELECT sum((price * qty)) AS _m FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15' ) SELECT _groups._d0 AS "price", _groups._m0 / nullif(_pass1._m, 0) AS "rev" FROM _groups LEFT JOIN _pass1 ON true ORDER BY _groups._d0 NULLS LAST
WITH "_join_s" AS ( SELECT "s"."id" AS "s.id", "s"."area" AS "s.area", "s"."city" AS "s.city" FROM "main"."shops" AS "s" WHERE "s"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "s"."id") = 1 THEN '1' ELSE 'the key of the join s in the model m is not unique' END AS INTEGER) = 1 ) SELECT list_aggregate(list_transform(list(DISTINCT {'k': "s.id", 'v': "s.area"}) FILTER (WHERE "s.area" IS NOT NULL AND "s.id" IS NOT NULL), lambda _row: _row['v']), 'sum') AS "sum_s.area", count(DISTINCT "s.id") FILTER (WHERE "s.area" IS NOT NULL AND "s.id" IS NOT NULL) AS "count_s.area" FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id" WHERE "s.city" IN ('c1') AND "sales"."ts" >= DATE '2024-03-01' AND "sales"."ts" < DATE '2024-03-15'
SELECT "s.city", sum(net) FROM (WITH "_join_s" AS ( SELECT "s"."id" AS "s.id", "s"."city" AS "s.city" FROM "main"."shops" AS "s" WHERE "s"."id" IS NOT NULL QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY "s"."id") = 1 THEN '1' ELSE 'the key of the join s in the model m is not unique' END AS INTEGER) = 1 ) SELECT *, (price * qty) AS "net" FROM "main"."sales" AS "sales" LEFT JOIN "_join_s" ON "sales"."shop" = "s.id") AS m GROUP BY 1
