CREATE TABLE public.Items (Id int PRIMARY KEY, "Qty" int DEFAULT 7 / 2, price numeric, weight float, label text)
INSERT INTO items (id, price, weight, label) VALUES (1, 0.000415, 62.3888186, 'a_b'), (2, 30, 62.3888187, 'axb')
INSERT INTO public.items VALUES (7 / 2, DEFAULT, 1.5, 1::float / 3, NULL), (4, 9 / 2, NULL, -1, 'it''s')
INSERT INTO items (id, "Qty") VALUES (4, 0), (5, 11 / 2) ON CONFLICT (id) DO NOTHING
INSERT INTO items AS i (id, "Qty") VALUES (4, 9) ON CONFLICT (id) DO UPDATE SET "Qty" = excluded."Qty" / 2 + i.id, label = excluded.label WHERE i.id / 3 = 1
WITH top AS (SELECT id FROM items ORDER BY label DESC, id LIMIT 1) INSERT INTO items (id) SELECT id * 10 + id / 2 FROM top
SELECT * FROM items ORDER BY id
UPDATE items SET "Qty" = "Qty" / 2, (label, weight) = (label || 7 / 2, DEFAULT) WHERE label LIKE 'a\_%'
UPDATE items i SET "Qty" = s.half FROM (SELECT 9 / 2 AS half) s JOIN public.items o ON o.id = 5 / 2, items p WHERE i.id = o.id AND p.id = 1
MERGE INTO public.items t USING (VALUES (1, 9 / 2), (9, 5)) AS s (k, v) ON t.id = s.k WHEN MATCHED AND s.v / 3 = 1 THEN UPDATE SET price = s.v / 3 WHEN NOT MATCHED THEN INSERT (id, "Qty") VALUES (s.k, s.v / 2)
DELETE FROM items USING (SELECT 7 / 2 AS k) d WHERE items.id / 1 = d.k
ALTER TABLE public.items ADD COLUMN Ratio float DEFAULT 5 / 2
ALTER TABLE items ALTER COLUMN label SET DEFAULT 'n' || 9 / 2
INSERT INTO items (id) VALUES (40)
SELECT public.items.id, items.* FROM public.items ORDER BY 1
CREATE TABLE Halves AS (SELECT id / 2 AS Half, count(*), sum(price) / 100 AS cents FROM items GROUP BY 1)
SELECT * FROM halves ORDER BY cents DESC, half
ALTER TABLE halves DROP COLUMN cents CASCADE
ALTER TABLE halves ALTER COLUMN count TYPE float USING count * 7 / 2
SELECT * FROM halves ORDER BY 1
SELECT half / 2 AS Quarter INTO public.Quarters FROM halves
SELECT quarter / 2 INTO TEMP Eighths FROM quarters
SELECT * FROM eighths ORDER BY 1
CREATE VIEW public.Thirds (Third, n) AS SELECT id / 3, count(*) FROM items GROUP BY 1
SELECT * FROM thirds ORDER BY 1
CREATE TABLE docs (id int, j json, b jsonb, span interval)
INSERT INTO docs VALUES (1, '{"bb":1, "c":2}', '{"bb":1,"c":[2,3]}', '1-2'), (2, 'null', '[]'::jsonb, '3 4:05:06')
SELECT j::text, b::text, b ->> 'c', b['c']::text, (ARRAY[id])['1'] AS n, b = '{"c":[2,3],"bb":1}', span::text AS s FROM docs ORDER BY span
CREATE TYPE public.Size AS ENUM ('s', 'm', 'l')
ALTER TABLE docs ADD COLUMN fit public.size DEFAULT 's'::size
UPDATE docs SET fit = 'l'::public.size, b = jsonb_set(b, '{c,0}', '5') WHERE id = 1
SELECT b::text, fit < 'm' FROM docs WHERE fit BETWEEN 's' AND 'l' ORDER BY fit
SELECT id, greatest(fit, 'm')::text AS g, coalesce(fit, fit) > 's' AS c FROM docs GROUP BY id, fit HAVING max(fit) > 's'
SELECT count(*) FROM (SELECT NULL AS x) q WHERE x < 'a' OR x = '[none]'
SELECT max(fit)::text FROM (SELECT fit FROM docs UNION ALL SELECT 'm') q
SELECT v::text AS label FROM (VALUES ('m'::size), ('l'), ('s')) t(v) ORDER BY v
SELECT (span + '1 day')::text AS later FROM docs ORDER BY id
CREATE TABLE prices (id int, p numeric(10,2))
INSERT INTO prices SELECT * FROM (VALUES (1, 1.5), (2, '2.25'), (3, '12.75')) v
UPDATE prices SET p = v.p FROM (VALUES (1, 9.5), (2, '7.25')) v(id, p) WHERE v.id = prices.id
WITH v AS (VALUES (4, '0.25'), (5, 1.5)) INSERT INTO prices SELECT * FROM v
SELECT * FROM prices ORDER BY id
CREATE TABLE gauges (id int, r real, n numeric(10,2), CHECK (r <> n))
INSERT INTO gauges VALUES (1, 0.1, 0.1), (2, 0.7, 0.7)
MERGE INTO gauges g USING gauges s ON g.r = s.n WHEN MATCHED THEN DELETE
DELETE FROM gauges WHERE r < n OR n IN (SELECT r FROM gauges)
SELECT id FROM gauges
CREATE TABLE ledger AS SELECT 1 AS id, 1234567890123456789012345::numeric(38,0) AS big
CREATE VIEW copies AS WITH RECURSIVE r AS (SELECT * FROM ledger UNION ALL SELECT id + 1, big FROM r WHERE id < 3) SELECT * FROM r
SELECT * FROM copies ORDER BY id
