SET threads = 1;
SET TimeZone = 'UTC';
-- The values of weight add up exactly in any order.
CREATE TABLE sales AS
SELECT
  i AS id,
  nullif('r' || hash(i, 1) % 5, 'r4') AS Region,
  nullif(hash(i + 7000) % 9, 8)::INTEGER AS shop,
  (hash(i + 14000) % 6)::INTEGER AS item,
  nullif(hash(i + 21000) % 13, 12)::INTEGER AS qty,
  (hash(i + 28000) >> 1)::BIGINT AS big,
  ((hash(i + 35000) % 9973) / 100 - 20)::DECIMAL(12, 2) AS price,
  (hash(i + 42000) % 100) / 8 AS weight,
  (['0.0', '-0.0', 'nan', 'inf', '1.5', NULL])[i % 6 + 1]::DOUBLE AS odd,
  TIMESTAMP '2024-02-20' + to_minutes(nullif(i, 77) * 20) AS ts,
  ts::TIMESTAMPTZ AS tz,
  ts::DATE AS day,
  'x' AS secret
FROM range(2000) r(i);
CREATE TABLE shops AS SELECT i AS id, 'c' || i % 3 AS city, i * 10 AS area FROM range(7) r(i);
-- The column item repeats its values.
CREATE TABLE items AS SELECT i AS id, i % 5 AS item, 'k' || i % 2 AS kind FROM range(7) r(i);
