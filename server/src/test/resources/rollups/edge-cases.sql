-- Queries that a careless rewrite would change, one a line. Whether they use a rollup is not specified.
-- Names
SELECT n % 2 AS n, count(*) FROM orders GROUP BY n
SELECT upper(g) AS g, sum(n) AS n FROM orders WHERE g = 'b' GROUP BY 1 HAVING sum(n) > 0
SELECT g, sum(q) AS q FROM orders GROUP BY g HAVING q > 100
SELECT g, sum(q) AS q FROM orders GROUP BY g ORDER BY q DESC, g LIMIT 2
SELECT q, -sum(n) AS n FROM orders GROUP BY q, n ORDER BY n + 0, q LIMIT 3
SELECT upper(g) AS u, count(*) AS c, c * 2 FROM orders WHERE u = 'B' GROUP BY u
SELECT G, "STATUS", COUNT(*), SUM(Orders.N) FROM ORDERS GROUP BY ALL
SELECT "count_star()", "sum(n)" FROM (SELECT count(*), sum(n) FROM orders)
SELECT g, count(*) FROM orders o(id, status, g) GROUP BY g
WITH orders AS (SELECT 'z' AS g) SELECT g, count(*) FROM orders GROUP BY g
WITH orders AS (SELECT * REPLACE (q AS n) FROM orders) SELECT g, sum(n) FROM orders GROUP BY g
SELECT max(COLUMNS('^[nq]$')) FROM orders
SELECT count(o), count(DISTINCT o) FROM orders o
SELECT #2, count(*) FROM orders GROUP BY 1
SELECT g.upper(), n.sum() FROM orders GROUP BY 1
SELECT list_transform([1, 2], lambda n: n + q), sum(n) FROM orders GROUP BY 1
SELECT 'é😀', g /* sum(n) */, count(*) FROM orders WHERE g <> 'ü' GROUP BY ALL
-- Rows that the filter protects from a failing expression
SELECT sum(status::INT) FROM orders WHERE status = '7'
SELECT status::INT, count(*) FROM orders WHERE status = '7' GROUP BY 1
SELECT sum(n * 100) FROM orders WHERE n < 100
-- Types
SELECT sum(n::BIGINT * 9000000001), avg(n::BIGINT * 9000000001) FROM orders
SELECT sum(n::HUGEINT * 100000000000000000001), max(n::HUGEINT * 100000000000000000001) FROM orders
SELECT typeof(sum(n)), typeof(count(*)), typeof(avg(price)), typeof(sum(price)), typeof(min(q::TINYINT)) FROM orders
SELECT g, avg(q::SMALLINT), avg(price::DECIMAL(38, 10)), avg(q::DECIMAL(4, 1)), sum(x::FLOAT), sum(n > 0) FROM orders GROUP BY g
SELECT avg(ts), avg(d), avg(to_days(q)) FROM orders
SELECT to_microseconds(q), max(to_microseconds(n)), min(ts - TIMESTAMPTZ '2026-06-01') FROM orders GROUP BY 1
SELECT min(status::ENUM('paid', 'open', '7')), count(*) FROM orders
SELECT count(*) FROM orders GROUP BY g COLLATE NOCASE
SELECT count(DISTINCT g COLLATE NOCASE), lower(max(g COLLATE NOCASE)) FROM orders
SELECT [q, n], {'a': g}, count(*) FROM orders GROUP BY ALL
SELECT q, sum(x / 0), max(x / 0 - x / 0), count(NULL), sum(NULL) FROM orders GROUP BY q
SELECT count(*) FROM edges WHERE signbit(z)
SELECT z::VARCHAR, count(*) FROM edges GROUP BY 1
SELECT count(*) FROM edges WHERE z > 1
SELECT count(*) FROM edges WHERE span::VARCHAR = '30 days'
SELECT size, min(size), max(span) > INTERVAL 1 DAY, sum(huge) FROM edges GROUP BY 1 ORDER BY 1 LIMIT 1
SELECT s.a, sum(s.b), count(s) FROM edges GROUP BY 1
SELECT doc, count(*) FROM edges WHERE doc ->> 'a' = '1' GROUP BY 1
-- Aggregates that depend on the number of rows
SELECT g, count(*), round(stddev(q), 6), mode(q) IS NULL FROM orders GROUP BY g
SELECT count(*), len(list(q)), len(string_agg(g)) FROM orders
SELECT count(*), round(geomean(q), 6), round(wavg(q, q), 6) FROM orders
SELECT q, count(*), round(geomean(q), 6), wavg(q, 2) FROM orders GROUP BY q
SELECT max(q, 3), min(n, 2) FROM orders
SELECT count_if(q > 1), count(), mean(q), sum(q ORDER BY id) FROM orders WHERE g = 'missing'
SELECT quantile_cont(q, [0.1, 0.5]), quantile_disc(n, -0.3), median(g), median(d), median(DISTINCT n) FROM orders
SELECT median(q), count(DISTINCT q), quantile_disc(q, 0) FROM orders WHERE g = 'missing'
SELECT g, count(*) OVER (), sum(count(*)) OVER (ORDER BY g) FROM orders GROUP BY g QUALIFY rank() OVER (ORDER BY sum(q)) < 4
SELECT count(*) FROM orders USING SAMPLE 10 ROWS
SELECT count(*) FROM orders TABLESAMPLE 10 ROWS
SELECT count(*) BETWEEN 100 AND 390 FROM orders WHERE random() < 0.5
SELECT count(*) FROM (SELECT DISTINCT g FROM orders)
SELECT count(*) FROM (FROM orders LIMIT 7)
SELECT unnest([1, 2]), count(*) FROM orders
-- Groups
SELECT g, q, grouping(g, q), count(*), sum(q), count(DISTINCT q) FROM orders GROUP BY CUBE (g, q)
SELECT g, coalesce(g, 'all'), count(*) FROM orders GROUP BY ROLLUP (g)
SELECT g, count(*) FROM orders WHERE status = 'missing' GROUP BY GROUPING SETS ((g), ())
SELECT 1, count(*) FROM orders WHERE status = 'missing' GROUP BY 1
SELECT 1, count(*) FROM orders WHERE status = 'missing' GROUP BY ALL
SELECT count(*) FROM orders WHERE false HAVING count(*) = 0
-- Other reads of the same table
SELECT g, count(*) / (SELECT count(*) FROM orders WHERE q = 1) FROM orders WHERE q = 2 GROUP BY g
SELECT id FROM orders WHERE n = (SELECT max(n) FROM orders)
SELECT count(*) FROM orders UNION ALL SELECT id FROM recent
SELECT id, (SELECT count(*) FROM orders WHERE shop_id = s.id) FROM shops s
SELECT id, (SELECT sum(q * area) FROM orders) FROM shops
SELECT count(*) FROM orders WHERE EXISTS (FROM shops s WHERE s.id = shop_id AND area > q)
SELECT a.g, count(*), sum(b.q) FROM orders a JOIN orders b ON a.q = b.id GROUP BY 1
WITH t AS (FROM orders) SELECT count(*) FROM t UNION ALL SELECT id FROM t
-- Joins
SELECT city, count(*), count(q), sum(coalesce(q, 5)) FROM shops s LEFT JOIN orders ON shop_id = s.id + 4 GROUP BY 1
SELECT city, count(*), sum(q), sum(area), avg(area), count(s.id) FROM orders LEFT JOIN shops s ON region_id = q GROUP BY 1
SELECT id, count(*) FROM orders JOIN shops USING (id) GROUP BY 1
SELECT count(*) FROM orders NATURAL JOIN shops
SELECT count(*) FROM orders ANTI JOIN shops s ON s.id = shop_id
SELECT count(*), count(area) FROM orders POSITIONAL JOIN shops
SELECT city, count(*) FROM orders ASOF JOIN shops ON n >= area GROUP BY 1
SELECT label, count(*) FROM orders, regions GROUP BY 1
SELECT count(*) FROM orders, range(q)
