-- summaries: a JSON array with one QuerySummary for each statement of the row, so that filters and totals need not parse the
-- statuses. NULL in rows that an earlier release wrote.
ALTER TABLE query_history ADD COLUMN summaries VARCHAR;
ALTER TABLE query_cache_hits ADD COLUMN summaries VARCHAR;

-- The part of query_usage that dashboards, notebooks and reports caused. It is a table of its own because gateways of an
-- earlier release update query_usage by its present key. origin_name: namespace/name.
CREATE TABLE content_usage (
  tenant              VARCHAR(63)   NOT NULL,
  used_day            BIGINT        NOT NULL,
  principal           VARCHAR(280)  NOT NULL,
  origin              VARCHAR(16)   NOT NULL,
  cluster_name        VARCHAR(253)  NOT NULL,
  origin_name         VARCHAR(510)  NOT NULL,
  queries             BIGINT        NOT NULL,
  failed_queries      BIGINT        NOT NULL,
  cache_hits          BIGINT        NOT NULL,
  unmeasured_queries  BIGINT        NOT NULL,
  rows_returned       BIGINT        NOT NULL,
  bytes_scanned       BIGINT        NOT NULL,
  cpu_micros          BIGINT        NOT NULL,
  CONSTRAINT content_usage_key PRIMARY KEY (tenant, used_day, principal, origin, cluster_name, origin_name)
);
CREATE INDEX content_usage_by_name ON content_usage (tenant, origin, origin_name, used_day);

-- The price that an administrator set in the web app. A Warehouse's spec.pricing takes precedence. cpu_hour: a decimal number.
CREATE TABLE usage_price (
  tenant      VARCHAR(63)   NOT NULL,
  cpu_hour    VARCHAR(400)  NOT NULL,
  currency    VARCHAR(3)    NOT NULL,
  CONSTRAINT usage_price_key PRIMARY KEY (tenant)
);
