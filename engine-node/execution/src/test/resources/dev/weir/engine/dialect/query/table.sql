CREATE TABLE t (
  id integer, qty integer, step integer, views bigint, price numeric(18,2), rate numeric(12,6), score double precision,
  weight real, label text, code text, paid boolean, day1 date, day2 date, seen timestamp, gone timestamp, sent timestamptz,
  body text, tags text[]);
INSERT INTO t VALUES
  (1, 11, 4, 987654321, 76543.21, 0.000731, 0.5, 0.1, 'west_end store 34', 'k', true, '2025-03-31', '2025-05-02',
   '2025-03-08 17:45:12.25', '2025-09-01 03:00:59', '2025-03-09 07:15:00+00', '{"p": {"q": 1.50}, "r": "x", "s": [4, 5]}', ARRAY['a', 'b c']),
  (2, -5, 2, 33554433, 19.90, 2.718282, 2.5, 3.25, 'Take 20% off', 'Z', false, '2024-02-29', '2024-12-31',
   '2024-12-29 00:00:00', '2024-11-03 12:00:00', '2025-11-02 06:10:00+00', '{"p": {"q": 7}, "r": null, "s": []}', ARRAY['k']),
  (3, 6, 6, -9, -4.45, 0.25, -1234.675, 1e7, 'east', 'a%', true, '2000-01-01', '2027-07-19',
   '2000-06-30 23:59:59.999', '2000-01-01 08:00:00', '2023-12-31 23:45:00+00', '{"r": "y"}', ARRAY[]::text[]);
INSERT INTO t (id) VALUES (4);
CREATE TYPE size AS ENUM ('s', 'm', 'l', '2xl');
CREATE TABLE items (id integer, size size, doc jsonb, amount numeric(38,2), share numeric(38,18));
INSERT INTO items VALUES
  (1, 's', '{"n": 10, "o": {"n": 9}}', 1.5, 0.333333), (2, 'l', '{"n": 9.0}', 2, 0.5), (3, NULL, '["n", 9, [1], null]', 3, 0),
  (4, '2xl', NULL, NULL, NULL), (5, 'm', '{"n": "9"}', 5, 1);
CREATE TABLE gauges (id integer, r real, n numeric(12,2), i integer, rs real[], ns numeric(12,2)[]);
INSERT INTO gauges VALUES
  (1, 0.1, 0.1, 0, ARRAY[0.1], ARRAY[0.1]), (2, 16777216, 16777217, 16777217, ARRAY[16777216], ARRAY[16777217]),
  (3, 3.25, 3.25, 3, ARRAY[3.25], ARRAY[3.25]), (4, NULL, 1, 1, NULL, NULL);
CREATE TABLE ledger (id integer, big numeric(38,0), price numeric(10,2));
INSERT INTO ledger VALUES (1, 1234567890123456789012345, 1.25), (2, 9234567890123456789012345, 2.75);
CREATE VIEW products AS SELECT id, amount * id AS a, amount * 2 AS b FROM items;
CREATE VIEW balances AS SELECT id, price + 1 AS amount FROM t;
CREATE VIEW rates AS SELECT id, rate + 1 AS amount FROM t;
