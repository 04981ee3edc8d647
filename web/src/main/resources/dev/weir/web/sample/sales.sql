CREATE TABLE ${namespace}.sales AS
WITH draws AS (
  -- The digits of a hash serve as random numbers from 0 to 1 that are the same on every run.
  SELECT
    n,
    n // 40 AS day_number,
    CAST('0x' || substr(md5(CAST(n AS VARCHAR)), 1, 4) AS INTEGER) / 65536 AS chance,
    CAST('0x' || substr(md5(CAST(n AS VARCHAR)), 5, 4) AS INTEGER) / 65536 AS store,
    CAST('0x' || substr(md5(CAST(n AS VARCHAR)), 9, 4) AS INTEGER) / 65536 AS item,
    CAST('0x' || substr(md5(CAST(n AS VARCHAR)), 13, 4) AS INTEGER) / 65536 AS units,
    CAST('0x' || substr(md5(CAST(n AS VARCHAR)), 17, 4) AS INTEGER) / 65536 AS web
  FROM range(731 * 40) AS numbers(n)
), sold AS (
  SELECT
    n,
    DATE '2024-01-01' + CAST(day_number AS INTEGER) AS sale_date,
    1 + CAST(floor(6 * store + 6 * store * store) AS INTEGER) AS store_id,
    1 + CAST(floor(16 * item) AS INTEGER) AS product_id,
    CASE WHEN web < 0.25 + day_number / 2500 THEN 'Online' ELSE 'In store' END AS channel,
    1 + CAST(floor(3 * units * units * units) AS INTEGER) AS quantity
  FROM draws
  -- Sales grow, and peak in summer and in December.
  WHERE chance < 0.35 + day_number / 3000
    + [0, 0, 4, 8, 14, 20, 22, 17, 9, 6, 12, 26][month(DATE '2024-01-01' + CAST(day_number AS INTEGER))] / 100
)
SELECT
  row_number() OVER (ORDER BY n) AS sale_id, sale_date, store_id, product_id, channel, quantity,
  CAST(quantity * list_price AS DECIMAL(10, 2)) AS amount
FROM sold JOIN ${namespace}.products USING (product_id)
ORDER BY n
