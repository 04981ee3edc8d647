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
