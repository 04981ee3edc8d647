-- Aggregates, names and types
SELECT count(*), count(qty), count(1), sum(qty), sum(big), sum(price), sum(weight), min(region), max(ts), max(odd), sum(odd) FROM sales
SELECT count(*), count(DISTINCT qty), sum(price), avg(qty), avg(price), avg(weight), min(ts), median(qty) FROM sales WHERE region = 'none'
SELECT day, shop, avg(big), avg(price), avg(qty), avg(weight), avg(qty::SMALLINT), avg(qty::TINYINT), avg(big::HUGEINT), avg(weight::FLOAT) FROM sales GROUP BY ALL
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
