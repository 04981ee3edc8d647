CREATE SCHEMA shop;
CREATE SCHEMA "Back-Office";
CREATE TABLE shop.orders (customer TEXT NOT NULL, id BIGINT, line INTEGER, amount DECIMAL(12,2), placed TIMESTAMPTZ,
  "Due Date" DATE, weight DOUBLE PRECISION DEFAULT 5, paid BOOLEAN, PRIMARY KEY (id, line));
CREATE TABLE shop.order_labels (id UUID PRIMARY KEY, labels TEXT[], prices DECIMAL(9,3)[], image BYTEA, seen TIMESTAMP,
  body JSON, facts JSONB, span INTERVAL);
CREATE TABLE "Back-Office"."It's ""late""" (id INTEGER PRIMARY KEY);
CREATE TYPE "Back-Office".mood AS ENUM ('ok');
CREATE TYPE shop.size AS ENUM ('s', 'm', 'l');
CREATE VIEW shop.totals AS SELECT customer, count(*) AS orders FROM shop.orders GROUP BY 1;
COMMENT ON TABLE shop.orders IS 'Order lines';
COMMENT ON COLUMN shop.orders.amount IS 'In euros, "net"';
COMMENT ON VIEW shop.totals IS 'Orders per customer'
