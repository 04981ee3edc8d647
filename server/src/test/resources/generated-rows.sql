-- One statement per line, which must have the same result or SQLSTATE in PostgreSQL.
CREATE TABLE tickets (id serial PRIMARY KEY, code text UNIQUE, price int DEFAULT 7)
INSERT INTO tickets (code) VALUES ('z'), ('a') RETURNING *
INSERT INTO tickets VALUES (DEFAULT, 'b', 1), (90, 'c', 2), (DEFAULT, 'd', 3) RETURNING tickets.id, price / 2, upper(code) AS Big
INSERT INTO public.tickets DEFAULT VALUES RETURNING public.tickets.id
INSERT INTO tickets (code) SELECT code || 'x' FROM tickets WHERE id < 3 ORDER BY code RETURNING id, code
INSERT INTO tickets AS t (code) VALUES ('new'), ('a') ON CONFLICT (code) DO UPDATE SET price = t.price + 1 RETURNING t.*
INSERT INTO tickets (code) VALUES ('a') ON CONFLICT DO NOTHING RETURNING id
INSERT INTO tickets (id, price) VALUES (1, 9) ON CONFLICT (id) DO UPDATE SET price = excluded.price RETURNING code, price
UPDATE tickets SET price = 0 WHERE id = 90 RETURNING div(1, price)
UPDATE tickets SET price = 0 WHERE id = 90 RETURNING missing
UPDATE tickets t SET price = price * 2 WHERE id = 90 RETURNING t.price, (SELECT sum(price) FROM tickets)
UPDATE tickets SET id = NULL WHERE id = 90 RETURNING id
DELETE FROM tickets WHERE id = 3 RETURNING code, price
ALTER TABLE tickets RENAME id TO number
SELECT * FROM tickets ORDER BY 1
CREATE TABLE steps (n bigint GENERATED ALWAYS AS IDENTITY (START WITH 10 INCREMENT BY 5), note text)
INSERT INTO steps (note) VALUES ('a'), ('b')
MERGE INTO steps USING (VALUES ('a'), ('c')) s (v) ON note = v WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT (note) VALUES (v)
ALTER TABLE steps ALTER COLUMN n RESTART WITH 100
INSERT INTO steps VALUES (DEFAULT, 'd') RETURNING n
MERGE INTO steps USING (VALUES ('b')) s (v) ON note = v WHEN MATCHED THEN DELETE RETURNING n, note
DELETE FROM steps WHERE n = 100
DELETE FROM steps RETURNING *
INSERT INTO tickets VALUES (90, 'e', 1), (91, 'f', 1), (DEFAULT, 'g', 1) ON CONFLICT (number) DO NOTHING RETURNING code
CREATE TYPE urgency AS ENUM ('low', 'high')
CREATE TABLE waits (id serial, level urgency UNIQUE, wait interval CHECK (wait < interval '10 days'), doc jsonb)
INSERT INTO waits (level, wait, doc) VALUES ('low', '9 days', '{"a": 1}') RETURNING level, extract(day FROM wait), doc ->> 'a'
INSERT INTO waits (level, wait) VALUES ('high', '1 month')
INSERT INTO waits (level, wait) VALUES ('low', '2 days') ON CONFLICT (level) DO UPDATE SET wait = excluded.wait
DELETE FROM waits RETURNING id, level, extract(day FROM wait), doc ->> 'a'
-- An explicit NULL is not DEFAULT.
CREATE TABLE loaded (note text, id serial PRIMARY KEY)
INSERT INTO loaded VALUES ('a', NULL)
INSERT INTO loaded VALUES ('a', NULL), ('b', DEFAULT)
INSERT INTO loaded SELECT 'a', nullif(n, 2) FROM generate_series(1, 2) g (n)
INSERT INTO loaded VALUES ('a', NULL) ON CONFLICT DO NOTHING
MERGE INTO loaded USING (VALUES ('a')) s (v) ON note = v WHEN NOT MATCHED THEN INSERT VALUES (v, NULL)
INSERT INTO loaded SELECT 'a', n FROM generate_series(40, 41) g (n) RETURNING id
-- The sequence of a column
SELECT setval(pg_get_serial_sequence('loaded', 'id'), coalesce(max(id), 1), max(id) IS NOT NULL) FROM loaded
INSERT INTO loaded (note) VALUES ('b') RETURNING id
SELECT currval(pg_get_serial_sequence('public.loaded', 'id')), nextval('loaded_id_seq')
SELECT pg_catalog.setval('public.loaded_id_seq', 70, false)
INSERT INTO loaded (note) VALUES ('c') RETURNING id
CREATE SEQUENCE loaded_id_seq
-- Sequences
CREATE SEQUENCE numbers_seq AS integer START WITH 10 INCREMENT BY 5 NO MINVALUE NO MAXVALUE CACHE 1
CREATE SEQUENCE IF NOT EXISTS public.numbers_seq
SELECT currval('numbers_seq')
SELECT nextval('numbers_seq'), currval('Numbers_Seq'), nextval('public.numbers_seq'::regclass), nextval(NULL)
SELECT nextval('numbers_seq') FROM generate_series(1, 3)
SELECT nextval('numbers_seq') + 1, nextval('numbers_seq') / 2, nextval('numbers_seq')::int, nextval('numbers_seq') * 2 - 1, nextval('numbers_seq') % 7
SELECT 'n' || nextval('numbers_seq'), lpad(nextval('numbers_seq')::text, 5, '0'), to_char(nextval('numbers_seq'), 'FM0000'), concat('n', nextval('numbers_seq')), coalesce(NULL, nextval('numbers_seq'))
SELECT CASE WHEN n = 2 THEN nextval('numbers_seq') END FROM generate_series(1, 3) g (n)
SELECT nextval('missing_seq')
ALTER SEQUENCE numbers_seq RESTART
CREATE TABLE bills (id int DEFAULT nextval('numbers_seq'::regclass), note text UNIQUE)
INSERT INTO bills (note) VALUES ('a'), ('b') RETURNING id
INSERT INTO bills VALUES (DEFAULT, 'c'), (NULL, 'd'), (nextval('numbers_seq'), 'e'), (DEFAULT, 'f') RETURNING id
INSERT INTO bills SELECT nextval('numbers_seq'), 'g' || n FROM generate_series(1, 5000) g (n)
SELECT currval('numbers_seq'), max(id), count(DISTINCT id) FROM bills
INSERT INTO bills (note) VALUES ('a'), ('h') ON CONFLICT (note) DO UPDATE SET id = excluded.id RETURNING id
INSERT INTO bills (note) VALUES ('i') ON CONFLICT DO NOTHING RETURNING id
MERGE INTO bills USING (VALUES ('a'), ('j')) s (v) ON note = v WHEN NOT MATCHED THEN INSERT (note) VALUES (v)
UPDATE bills SET id = DEFAULT WHERE id IS NULL RETURNING id
ALTER TABLE bills ALTER note SET DEFAULT 'B-' || nextval('numbers_seq')
INSERT INTO bills DEFAULT VALUES RETURNING *
BEGIN
SELECT nextval('numbers_seq')
CREATE SEQUENCE undone
SELECT nextval('undone')
ROLLBACK
SELECT nextval('undone')
BEGIN READ ONLY
SELECT currval('numbers_seq')
SELECT nextval('numbers_seq')
ROLLBACK
DROP SEQUENCE numbers_seq
DROP SEQUENCE IF EXISTS numbers_seq, missing_seq CASCADE
INSERT INTO bills DEFAULT VALUES RETURNING *
CREATE TABLE unbilled (id int DEFAULT nextval('numbers_seq'))
BEGIN
CREATE SEQUENCE "Ring" INCREMENT -2 MINVALUE 1 MAXVALUE 5 CYCLE
SELECT nextval('"Ring"') FROM generate_series(1, 5)
COMMIT
SELECT nextval('"Ring"')
SELECT setval('"Ring"', 6)
CREATE SEQUENCE ending START 9223372036854775807
SELECT nextval('ending')
SELECT nextval('ending')
DROP SEQUENCE ending, "Ring"
-- A SERIAL column as pg_dump writes it
CREATE TABLE public.restored (id integer NOT NULL, code varchar(9), small smallint)
CREATE SEQUENCE public.restored_id_seq AS integer START WITH 1 INCREMENT BY 1 NO MINVALUE NO MAXVALUE CACHE 1
ALTER SEQUENCE public.restored_id_seq OWNED BY public.restored.id
ALTER TABLE ONLY public.restored ALTER COLUMN id SET DEFAULT nextval('public.restored_id_seq'::regclass)
SELECT pg_catalog.setval('public.restored_id_seq', 7, true)
ALTER TABLE ONLY public.restored ADD CONSTRAINT restored_pkey PRIMARY KEY (id)
INSERT INTO restored DEFAULT VALUES RETURNING id
-- The check of a column's size evaluates nextval once.
INSERT INTO restored VALUES (0, 'R' || nextval('restored_id_seq'), nextval('restored_id_seq')) RETURNING *
ALTER TABLE restored ALTER code SET DEFAULT 'R' || nextval('restored_id_seq')
INSERT INTO restored (id) VALUES (1), (2) RETURNING code
INSERT INTO restored (id) VALUES (3)
UPDATE restored SET code = DEFAULT WHERE id = 1
SELECT id, code FROM restored ORDER BY id
SELECT nullif(n, 0) FROM (SELECT nextval('restored_id_seq') AS n) s
