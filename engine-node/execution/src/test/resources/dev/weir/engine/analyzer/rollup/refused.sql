-- Each statement ends with a part of the reason.
SELECT sum(qty) OVER () FROM sales -- no aggregate
SELECT count(*), stddev(qty) FROM sales -- stddev
SELECT count(*), geomean(qty) FROM sales GROUP BY qty -- geomean
SELECT count(*) FROM sales WHERE random() < 0.5 -- random
SELECT max(current_user) FROM sales -- current_user
SELECT max(now()) FROM sales -- current time
SELECT sum(qty * ?) FROM sales -- parameter
SELECT sum(weight ORDER BY id) FROM sales -- sum
SELECT max(qty, 2) FROM sales -- max
SELECT avg(ts) FROM sales -- type
SELECT percentile_disc(0.2) WITHIN GROUP (ORDER BY qty DESC) FROM sales -- quantile_disc
SELECT median(qty) FROM sales GROUP BY ROLLUP (region) -- quantile
SELECT count(*) FROM sales GROUP BY region COLLATE nocase -- COLLATE
SELECT count(*) FROM sales GROUP BY secret -- masked
SELECT count(*) FROM sales TABLESAMPLE 10% -- sample
SELECT count(*) FROM sales USING SAMPLE 10 -- sample
SELECT count(*) FROM (FROM sales LIMIT 5) -- directly
SELECT count(*) FROM (SELECT DISTINCT qty FROM sales) -- directly
SELECT count(*) FROM (FROM sales QUALIFY count(*) OVER (PARTITION BY qty) = 1) -- directly
SELECT count(*) FROM (SELECT unnest([1, 2]) AS u FROM sales) -- unnest
SELECT count(s) FROM sales s -- whole row
SELECT max(COLUMNS('q')) FROM sales -- COLUMNS
SELECT count(*) FROM sales GROUP BY #2 -- POSITIONAL
SELECT qty, count(*) FROM sales WHERE qty = 1 -- neither grouped
SELECT -qty AS qty FROM sales GROUP BY sales.qty HAVING qty > 1 -- alias
SELECT count(*) FROM sales WHERE EXISTS (FROM shops WHERE area = qty) -- subquery
SELECT count(*) FROM sales a JOIN sales b USING (id) -- itself
SELECT count(*) FROM sales FULL JOIN shops s ON shop = s.id -- inner and left
SELECT count(*) FROM sales, shops -- equality
SELECT a, b, count(*) FROM (SELECT qty AS a, qty AS b FROM sales) GROUP BY ROLLUP (a, b) -- grouping sets
SELECT count(*) AS _weir_rp0 FROM sales -- reserve
SELECT * FROM mixed -- outside its aggregates
SELECT odd AS o, count(*) FROM sales WHERE o::VARCHAR = '-0.0' GROUP BY o -- floating-point
SELECT count(*), list(DISTINCT qty) FROM sales -- list
SELECT list_transform([1], lambda qty: qty), count(*) FROM sales GROUP BY qty -- may depend
SELECT count(*) FROM sales UNION ALL SELECT count(*) FROM shops ORDER BY count(*) -- set operation
SELECT qty + 1 AS shop, count(*) FROM sales GROUP BY qty + 1 ORDER BY -shop -- a column is neither grouped nor aggregated
SELECT sum(qty) AS shop FROM sales GROUP BY shop % 3 HAVING shop % 3 = 1 -- a name is both a column and an alias
SELECT shop + count(*) FROM sales GROUP BY ALL -- a column is neither grouped nor aggregated
SELECT day AS "current_date", count(*) FROM sales WHERE ts < "current_date" + INTERVAL 0 DAY GROUP BY 1 -- hides the current time
SELECT TIMESTAMP '2024-03-05 12:00' AS "current_date", count(*) FROM sales WHERE ts < "current_date" -- hides the current time
SELECT odd AS o, count(*) FROM sales WHERE (SELECT o::VARCHAR) = '-0.0' GROUP BY o -- floating-point
SELECT shop AS s, (SELECT sum(s)), count(*) FROM sales GROUP BY s -- may depend
SELECT (SELECT sum(qty)), count(*) FROM sales -- a subquery may depend on the aggregated rows
SELECT count(*) FROM sales JOIN (SELECT 1 AS shop) t ON shop = 1 -- ambiguous
SELECT count(*) FROM sales f JOIN (SELECT 1 AS shop) t ON f.shop = t.shop WHERE shop = 1 -- ambiguous
SELECT count(*) FROM sales, (SELECT qty AS v) WHERE v > 3 -- a subquery may depend on the aggregated rows
SELECT count(*) FROM sales WHERE odd IN (SELECT 0) -- the type of odd cannot be a key in this position
SELECT item, items.item, count(*) FROM sales LEFT JOIN items USING (item) GROUP BY 1, 2 -- two result columns have the same name
SELECT count(*) FROM sales f, shops s LEFT JOIN items i ON i.id = s.id WHERE f.shop = s.id -- rollups support only inner and left joins of one table at a time
SELECT count(*) FROM sales SEMI JOIN items USING (item) -- rollups support only inner and left joins of one table at a time
SELECT count(*) FROM sales NATURAL JOIN items -- rollups support only inner and left joins of one table at a time
SELECT count(*) FROM sales f ASOF JOIN items i ON f.item = i.item AND f.id >= i.id -- rollups support only inner and left joins of one table at a time
SELECT count(*) FROM sales JOIN (FROM shops WHERE area > qty) s ON shop = s.id -- a subquery may depend on the aggregated rows
SELECT count(*) FROM (sales JOIN items USING (item)) TABLESAMPLE 5 ROWS -- the aggregate reads a sample
SELECT count(*) FROM (FROM sales) TABLESAMPLE 5 ROWS -- the aggregate reads a sample
SELECT count(*) FROM (FROM sales USING SAMPLE 5) -- the aggregate does not read the rows of a table directly
SELECT sum(qty) FROM sales t(qty) -- a column name is ambiguous
SELECT shop AS a, shop AS b, count(*) FROM sales GROUP BY ROLLUP (a, b) -- repeat
SELECT shop AS a, count(*) FROM sales GROUP BY CUBE (shop, sales.shop) -- repeat
SELECT shop, count(*) FROM sales GROUP BY CUBE (1, shop) -- repeat
SELECT trim(region) AS a, "trim"(region) AS b, count(*) FROM sales GROUP BY CUBE (a, b) -- repeat
SELECT 1 FROM sales GROUP BY ALL -- neither a key
SELECT max(qty + NULL), sum(qty + NULL), min(region || NULL), avg(qty + NULL) FROM sales -- rollups do not support min for the type of its argument
SELECT count(DISTINCT (shop, item)), count(DISTINCT [odd]) FROM sales -- the type of odd cannot be a key in this position
SELECT count(*) FROM sales WHERE qty AND NOT odd::BOOLEAN -- the type of odd cannot be a key in this position
SELECT shop AS s, (SELECT sum(alias.s)) FROM sales GROUP BY s -- may depend
SELECT count(*) FROM sales JOIN (SELECT * FROM (SELECT 1 AS shop)) t ON shop = 1 -- ambiguous
SELECT count(*) FROM sales JOIN (SELECT * FROM items LIMIT 1) t ON item = 1 -- ambiguous
SELECT count(*) FROM sales JOIN (SELECT 1 AS shop UNION SELECT 2) t ON shop = 1 -- ambiguous
SELECT count(*) FROM sales JOIN (SELECT 1 AS v UNION BY NAME SELECT 2 AS shop) t ON shop = 1 -- ambiguous
