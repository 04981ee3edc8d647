-- Queries that must return the same result as in PostgreSQL. The first line of each lists the names, patterns and OIDs to which
-- Weir limits the catalog, or has a star if it must load all relations.

-- orders
SELECT column_name FROM information_schema.columns WHERE table_name = 'orders' AND table_schema = 'shop' ORDER BY ordinal_position

-- order_labels pg_class
SELECT * FROM (SELECT c.relname, a.attname, def.adnum, dsc.description, row_number() OVER (PARTITION BY a.attrelid ORDER BY a.attnum)
  FROM pg_namespace n JOIN pg_class c ON (c.relnamespace = n.oid) JOIN pg_attribute a ON (a.attrelid = c.oid)
  LEFT JOIN pg_attrdef def ON (a.attrelid = def.adrelid AND a.attnum = def.adnum)
  LEFT JOIN pg_description dsc ON (c.oid = dsc.objoid AND a.attnum = dsc.objsubid)
  LEFT JOIN pg_class dc ON (dc.oid = dsc.classoid AND dc.relname = 'pg_class')
  WHERE a.attnum > 0 AND n.nspname LIKE 'shop' AND c.relname LIKE 'order_labels') c ORDER BY 5

-- orders
SELECT attname, (SELECT adnum FROM pg_attrdef d WHERE d.adrelid = a.attrelid AND d.adnum = a.attnum), col_description(attrelid, attnum)
FROM pg_attribute a WHERE attrelid = 'shop.orders'::regclass::oid AND attnum > 0 ORDER BY attnum

-- orders totals
SELECT c.relname, t.relname IS NULL AS plain FROM pg_class c LEFT JOIN pg_class t ON t.oid = c.reltoastrelid AND false
WHERE c.relname IN ('orders', 'totals') AND pg_table_is_visible(c.oid) ORDER BY 1

-- totals
SELECT attname FROM pg_attribute WHERE attrelid = (SELECT oid FROM pg_class WHERE relname ~ '^(totals)$') ORDER BY attnum

-- orders orders_pkey
SELECT t.relname FROM pg_class i, pg_index x, pg_class t WHERE i.relname = 'orders_pkey' AND x.indexrelid = i.oid AND t.oid = x.indrelid

-- order_ order__pke_
SELECT relname FROM pg_class WHERE relname LIKE 'order__pke_'

-- orders
SELECT k.column_name FROM information_schema.table_constraints c
JOIN information_schema.key_column_usage k ON k.constraint_name = c.constraint_name WHERE c.table_name = 'orders' ORDER BY 1

-- totals
SELECT obj_description(('shop.' || 'orders')::regclass), nspname FROM pg_class, pg_namespace
WHERE relname = 'totals' AND nspname = 'Back-Office'

-- 1259
SELECT relname FROM pg_class WHERE oid = '1259'

-- *
SELECT relname FROM pg_class WHERE relname = 'orders' OR relname > 'tot' AND relname < 'tou' ORDER BY 1

-- *
SELECT relname FROM pg_class WHERE relname LIKE 'order%' ORDER BY 1

-- *
SELECT tablename FROM pg_tables WHERE NOT tablename = 'orders' AND schemaname = 'shop'

-- *
SELECT t.tablename, v.viewname FROM pg_tables t LEFT JOIN pg_views v ON t.tablename = 'orders' AND v.viewname = 'totals'
WHERE t.schemaname = 'shop' ORDER BY 1

-- *
SELECT t.tablename, v.viewname FROM pg_views v RIGHT JOIN pg_tables t ON t.tablename = 'orders' AND v.viewname = 'totals'
WHERE t.schemaname = 'shop' ORDER BY 1

-- *
SELECT relname, (SELECT count(*) FROM pg_views WHERE c.relname = 'orders' AND viewname = 'totals') FROM pg_class c
WHERE relnamespace = 'shop'::regnamespace ORDER BY 1

-- *
SELECT count(*) FROM pg_class a JOIN pg_class b ON a.relnamespace = b.relnamespace WHERE a.relname = 'orders'

-- *
SELECT tablename, schemaname FROM pg_tables AS t(tablename, schemaname) WHERE tablename = 'shop' ORDER BY 2
