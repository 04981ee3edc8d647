-- One statement per line, which must have the same result or SQLSTATE in PostgreSQL.
-- Lengths and precisions
CREATE TABLE sized (code varchar(3) PRIMARY KEY, note character varying(5) DEFAULT 'none', flag char, land char(3), seen timestamp(0), sent timestamp(3) with time zone, clock time(1))
INSERT INTO sized VALUES ('abc', 'ñandú', 'y', 'de ', '2024-12-31 23:59:59.5', '2024-01-01 10:00:00.12351+02', '10:00:00.25')
INSERT INTO sized (code) VALUES ('ok'), ('long')
INSERT INTO sized (code) VALUES (1234)
INSERT INTO sized (code, flag) VALUES ('x', 'no')
INSERT INTO sized (code) VALUES ('a1'); INSERT INTO sized (code) VALUES ('a222')
INSERT INTO sized (code, note) VALUES ('😀😀😀', 'ab       ') RETURNING note || '.'
INSERT INTO sized (code) SELECT note FROM sized
INSERT INTO sized (code, seen) VALUES ('inf', 'infinity')
INSERT INTO sized (code) VALUES ('abc') ON CONFLICT (code) DO UPDATE SET note = 'too long'
UPDATE sized SET note = note || note
UPDATE sized SET seen = seen + interval '0.6 seconds' WHERE land = 'de' RETURNING seen::text
MERGE INTO sized USING (SELECT 'four' AS k) s ON code = k WHEN NOT MATCHED THEN INSERT (code) VALUES (k)
SELECT code, note, flag, land || '.', length(land), seen::text, extract(epoch FROM sent), clock::text FROM sized ORDER BY ascii(code)
SELECT data_type, character_maximum_length, datetime_precision FROM information_schema.columns WHERE table_name = 'sized' ORDER BY ordinal_position
SELECT format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'sized'::regclass AND attnum > 0 ORDER BY attnum
CREATE TABLE sized_copy (LIKE sized)
INSERT INTO sized_copy (code) VALUES ('long')
ALTER TABLE sized ADD COLUMN extra varchar(2) DEFAULT 'abc'
ALTER TABLE sized ADD COLUMN extra varchar(2) DEFAULT 'ab'
ALTER TABLE sized RENAME extra TO other
UPDATE sized SET other = 'abc'
ALTER TABLE sized ALTER note TYPE varchar(4)
ALTER TABLE sized ALTER note TYPE varchar(4) USING left(note, 4)
ALTER TABLE sized ALTER code TYPE varchar(4)
ALTER TABLE sized ALTER other TYPE text
INSERT INTO sized (code, other) VALUES ('four', 'any length')
INSERT INTO sized (code) VALUES ('fiver')
SELECT code, note, other FROM sized WHERE code > 'a' AND code < 'g' ORDER BY 1
-- Strings without a cast
CREATE TABLE untyped (id int PRIMARY KEY, ok boolean DEFAULT 'on', day date NOT NULL DEFAULT '01/02/03', bytes bytea DEFAULT '\x00ff', tags text[] DEFAULT '{}', counts int[], span interval, seen timestamp, sent timestamptz)
INSERT INTO untyped (id) VALUES (' 1 ')
INSERT INTO untyped (id) VALUES ('2.5')
INSERT INTO untyped VALUES (2, 'off', '3/4/05', '\xdead', '{a,"b, c",NULL}', '{1,2}', '1-2', '2024-01-01 10:00:00+02', '2024-07-01 10:00 PST'), ('3', 't', '2024-02-29', 'plain', '{}', NULL, 'P1D', 'Jan 5, 2024 3:04 pm', '2024-01-01T10:00:00Z')
INSERT INTO untyped (id, counts) VALUES (4, '{1.5}')
INSERT INTO untyped (Day, id, bytes) SELECT '05/06/07' AS d, s.*, ('\x0102') b FROM (SELECT 4) s
INSERT INTO untyped (id, span) VALUES (4, '3 4:05:06') ON CONFLICT (id) DO UPDATE SET span = excluded.span, counts = '{7}'
UPDATE public.untyped SET (day, tags) = ('06/07/08', $${it's}$$), bytes = '\xbeef'WHERE id = 3
MERGE INTO untyped USING (VALUES (1), (5)) s (k) ON id = k WHEN MATCHED THEN UPDATE SET counts = '{8,9}' WHEN NOT MATCHED THEN INSERT (id, day) VALUES (k, '07/08/09')
ALTER TABLE untyped ALTER COLUMN day SET DEFAULT '08/09/10'
INSERT INTO untyped (id, bytes) VALUES (6, '\x0606'); INSERT INTO untyped (id, bytes) VALUES (7, '\x0707')
INSERT INTO missing VALUES ('1')
SELECT id, ok, day, encode(bytes, 'hex'), tags::text, counts::text, span::text, seen::text, extract(epoch FROM sent) FROM untyped ORDER BY id
-- Other types as text, and rows that omit their last columns
CREATE TABLE printed (id int PRIMARY KEY, label text DEFAULT 'none', rate float DEFAULT 2)
INSERT INTO printed VALUES (1), (2)
INSERT INTO printed VALUES (3, 7::float8), (4, 1.5::numeric), (5, ARRAY[1, 2]), (6, interval '2 months'), (7, NULL), (8, DEFAULT)
UPDATE printed SET label = rate WHERE id = 1
WITH s AS (SELECT 9, 9::float8 UNION ALL SELECT 10, 10) INSERT INTO printed (id, label) SELECT * FROM s ORDER BY 2 LIMIT 1 ON CONFLICT DO NOTHING
MERGE INTO printed USING (SELECT 11 AS k, 3::float8 AS v) s ON id = k WHEN NOT MATCHED THEN INSERT VALUES (k, v)
INSERT INTO printed VALUES (2) ON CONFLICT (id) DO UPDATE SET label = excluded.rate
INSERT INTO printed SELECT 12, wrong, 1
SELECT * FROM printed ORDER BY id
-- Unicode escapes
INSERT INTO printed VALUES (20, E'caf\u00e9'); INSERT INTO printed VALUES (21, E'\u0027\\u00e9')
UPDATE printed SET label = E'\U0001F600' WHERE id = 1
SELECT label FROM printed WHERE id IN (1, 20, 21) ORDER BY id
-- The operator ? in a command
DELETE FROM printed WHERE jsonb_build_object('k' || id, 1) ? 'k20'
-- Keys are compared after trimming and rounding
CREATE TABLE sized_keys (c char(3), t timestamp(0), v varchar(2) UNIQUE, n int, PRIMARY KEY (c, t))
INSERT INTO sized_keys VALUES ('a', '2024-01-01 10:00:00', 'ab', 1)
INSERT INTO sized_keys VALUES ('a ', '2024-01-01 10:00:00.2', 'x', 2)
INSERT INTO sized_keys VALUES ('a ', '2024-01-01 10:00:00.2', 'x', 3) ON CONFLICT DO NOTHING
INSERT INTO sized_keys VALUES ('a ', '2024-01-01 10:00:00.2', 'x', 4) ON CONFLICT (c, t) DO UPDATE SET n = sized_keys.n + excluded.n RETURNING n, v
INSERT INTO sized_keys VALUES ('b', '2024-01-01', 'ab ', 5) ON CONFLICT (v) DO UPDATE SET n = length(excluded.v) RETURNING n
CREATE TABLE ticks (t timestamp(0) PRIMARY KEY, n int, v varchar(2))
INSERT INTO ticks VALUES ('2024-01-01 10:00:00.1', 1), ('2024-01-01 10:00:00.2', 2) ON CONFLICT DO NOTHING
INSERT INTO ticks VALUES ('2024-01-01 10:00:00.3', 4) ON CONFLICT DO NOTHING
INSERT INTO ticks VALUES ('2024-01-01 10:00:00.4', 8) ON CONFLICT (t) DO UPDATE SET n = ticks.n + excluded.n
INSERT INTO ticks VALUES ('2024-01-01 10:00:00', 1, 'long') ON CONFLICT DO NOTHING
MERGE INTO ticks USING (SELECT timestamp '2024-01-01 10:00:00.1' AS k) s ON t = k WHEN NOT MATCHED THEN INSERT VALUES (k, 0)
SELECT t::text, n FROM ticks
-- Defaults beside constraints, and other forms of assignment
CREATE TABLE forms (id serial, d date CHECK (d::text > '1') DEFAULT '01/02/03', s text CONSTRAINT filled NOT NULL DEFAULT 'x' CHECK (s <> ''), t time(0))
INSERT INTO forms DEFAULT VALUES
INSERT INTO forms (s) VALUES (1.50), (-2), (true), (2.125)
INSERT INTO forms (s) VALUES (1.5), (2.125)
INSERT INTO forms (s) VALUES (1e3)
INSERT INTO forms (s, d) (SELECT 2::float8, '02/03/04')
UPDATE forms SET (s, t) = (id::float8, '3:04 pm') WHERE id = 1
UPDATE forms SET t = '23:59:59.7' WHERE id = 2
SELECT id, d, s, t::text FROM forms ORDER BY id
-- The range of smallint, and the forms that pg_dump writes
CREATE TABLE dumped (id integer NOT NULL, n smallint DEFAULT 1, k varchar(5), CHECK (((k)::text = ANY ((ARRAY['x'::character varying, 'y'::character varying])::text[]))))
ALTER TABLE public.dumped ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (SEQUENCE NAME public.dumped_id_seq START WITH 5 INCREMENT BY 1 NO MINVALUE NO MAXVALUE CACHE 1)
INSERT INTO dumped (n, k) VALUES (32767, 'x'), (-32768, NULL) RETURNING *
INSERT INTO dumped (k) VALUES ('z')
INSERT INTO dumped (n) VALUES (2); INSERT INTO dumped (n) VALUES (40000)
UPDATE dumped SET n = n + 1
SELECT format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'dumped'::regclass AND attname = 'n'
ALTER TABLE dumped ALTER n TYPE integer
UPDATE dumped SET n = n + 1 WHERE k = 'x' RETURNING n
ALTER TABLE dumped ALTER n TYPE smallint
CREATE TABLE small_keys (id smallint PRIMARY KEY)
ALTER TABLE small_keys ALTER id TYPE bigint
INSERT INTO small_keys VALUES (5000000000) RETURNING id
-- A change of type converts the stored values by the same rules
CREATE TABLE retyped (rate float8, amount numeric, span interval, bytes bytea)
INSERT INTO retyped VALUES (7, 1.5, '2 months', '\x01ff')
ALTER TABLE retyped ALTER rate TYPE varchar(1)
ALTER TABLE retyped ALTER COLUMN Amount SET DATA TYPE text;
ALTER TABLE IF EXISTS retyped ALTER span TYPE character varying
ALTER TABLE IF EXISTS missing ALTER span TYPE text
ALTER TABLE retyped ALTER bytes TYPE text -- hexadecimal
SELECT * FROM retyped
-- Floats that a column cannot hold
CREATE TABLE ranges (id int, r real, d float8, t text)
INSERT INTO ranges VALUES (1, -1.5, '1e300', '1e400'), (2, '3e38', 2, '1')
INSERT INTO ranges (r) VALUES ('1e50')
INSERT INTO ranges (d) VALUES ('1e400')
INSERT INTO ranges (d) VALUES (1e400)
INSERT INTO ranges (r) SELECT d FROM ranges WHERE id = 1
INSERT INTO ranges (r) VALUES (1e-50)
INSERT INTO ranges (r) VALUES ('-1e-50')
INSERT INTO ranges (d) VALUES (1e-400)
INSERT INTO ranges (r) SELECT 1 / d FROM ranges WHERE id = 1
UPDATE ranges SET r = 1 / d
CREATE TABLE tiny (d float8, rs real[])
INSERT INTO tiny VALUES (1e-50, ARRAY[1.5, 1e-40, NULL])
UPDATE tiny SET rs = ARRAY[1, 1e-50]
UPDATE tiny SET rs = ARRAY[d]
INSERT INTO tiny (rs) SELECT ARRAY[d] FROM tiny
ALTER TABLE tiny ALTER d TYPE real
UPDATE tiny SET rs = ARRAY[1 + 1e-50], d = 0.1234567890123
ALTER TABLE tiny ALTER d TYPE float
ALTER TABLE tiny ALTER d TYPE float(53)
ALTER TABLE tiny ADD e float DEFAULT '1e-50'
SELECT d::text, rs[1], e::text FROM tiny
CREATE TABLE lists (ns numeric[], a int ARRAY DEFAULT '{1,2}')
INSERT INTO lists (ns) VALUES (ARRAY[1234567.1::float8])
SELECT ns[1] = 1234567.1, a[2] FROM lists
CREATE TABLE matrices (v real[], m real[][], n numeric[][])
INSERT INTO matrices (v, n) VALUES ('{1.5}', ARRAY['{1.5}'::float8[], '{2.5}'::float8[]])
UPDATE matrices SET m = ARRAY[v, v]
SELECT m[2][1], n[2][1] = 2.5 FROM matrices
UPDATE matrices SET n = ARRAY[ARRAY[1234567.1::float8]], m = ARRAY[ARRAY[v[1]], v]
SELECT n[1][1] = 1234567.1, m[2][1], (ARRAY[v[1], NULL]::float8[][])[1] FROM matrices
SELECT (ARRAY[j]::text[][])[1] FROM (VALUES ('[a,b]')) q (j)
UPDATE matrices SET m = ARRAY[ARRAY[1e-50::float8]]
UPDATE matrices SET m = ARRAY[ARRAY[v[1], NULL]], n = ARRAY[ARRAY[NULL::float8, v[1]]]
SELECT m[1][1], m[1][2], n[1][1], n[1][2] = 1.5 FROM matrices
UPDATE matrices SET m = CASE WHEN v IS NULL THEN m END, n = ARRAY[]::float8[][]
SELECT m IS NULL, cardinality(n) FROM matrices
CREATE TABLE floats (d float8[], r real[], n numeric[], s numeric(30, 12)[], nn numeric[][], nnn numeric[][][])
INSERT INTO floats (d, r) VALUES ('{1234567.1, NULL, 0.30000000000000004}', '{1234.1}'), (NULL, '{}')
INSERT INTO floats (n, s, nn) SELECT d, r, ARRAY[d] FROM floats WHERE d IS NOT NULL
UPDATE floats SET n = d, s = r, nn = ARRAY[d, d], nnn = ARRAY[ARRAY[d]] WHERE d IS NOT NULL
SELECT n[1] = 1234567.1, n[2], n[3] = 0.3, s[1] = 1234.1, nn[1][1] = 1234567.1, nnn[1][1][3] = 0.3 FROM floats WHERE n IS NOT NULL ORDER BY d NULLS LAST
SELECT (d::numeric[])[1] = 1234567.1, cardinality(r::numeric(9, 5)[]), (n::numeric(9, 1)[])[1], ('{1.5}'::text[]::numeric[])[1] = 1.5 FROM floats WHERE r IS NOT NULL ORDER BY d NULLS LAST
UPDATE floats SET s = ARRAY[1.5, NULL, d[1]]
SELECT s[1], s[2], s[3] FROM floats ORDER BY 3 NULLS LAST
ALTER TABLE floats ALTER d TYPE numeric[]
SELECT d[1] = 1234567.1 FROM floats WHERE d IS NOT NULL
UPDATE ranges SET d = d * d
UPDATE ranges SET r = r + r
UPDATE ranges SET r = r * 2 + id, d = d / 4 WHERE id = 1
CREATE TABLE squares AS SELECT d * d AS square FROM ranges
ALTER TABLE ranges ALTER t TYPE float8 USING t::float8
SELECT id, r::text, d::text, t FROM ranges ORDER BY id
