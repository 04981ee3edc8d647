-- The range of smallserial, and halves with an exponent
CREATE TABLE small_serials (id SMALLSERIAL PRIMARY KEY, other serial2, n int DEFAULT 45e-1, f float DEFAULT 1e300)
INSERT INTO small_serials (n) VALUES (25e-1), (-25e-1), (1e3), (DEFAULT)
UPDATE small_serials SET n = 0.65E1 WHERE n = 1000
INSERT INTO small_serials (id, other) VALUES (32768, 1)
INSERT INTO small_serials (id, other) VALUES (9, -32769)
SELECT setval('small_serials_id_seq', 32766)
INSERT INTO small_serials (n) VALUES (0)
SELECT * FROM small_serials ORDER BY id
SELECT data_type FROM information_schema.columns WHERE table_name = 'small_serials' ORDER BY ordinal_position
