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
