-- Finished statements. id sorts by the time of submission.
-- status: QueryStatus as JSON. VARCHAR without a length is unlimited in both databases, and H2 stores it in the row, unlike a CLOB.
CREATE TABLE query_history (
  tenant      VARCHAR(63)   NOT NULL,
  id          VARCHAR(64)   NOT NULL,
  principal   VARCHAR(128)  NOT NULL,
  status      VARCHAR       NOT NULL,
  CONSTRAINT query_history_key PRIMARY KEY (tenant, id)
);
CREATE INDEX query_history_by_principal ON query_history (tenant, principal, id);

-- Totals, updated in the transaction that inserts the statements. used_day: days since 1970, in UTC.
CREATE TABLE query_usage (
  tenant              VARCHAR(63)   NOT NULL,
  used_day            BIGINT        NOT NULL,
  principal           VARCHAR(128)  NOT NULL,
  origin              VARCHAR(16)   NOT NULL,
  cluster_name        VARCHAR(253)  NOT NULL,
  queries             BIGINT        NOT NULL,
  failed_queries      BIGINT        NOT NULL,
  cache_hits          BIGINT        NOT NULL,
  unmeasured_queries  BIGINT        NOT NULL,
  rows_returned       BIGINT        NOT NULL,
  bytes_scanned       BIGINT        NOT NULL,
  cpu_micros          BIGINT        NOT NULL,
  CONSTRAINT query_usage_key PRIMARY KEY (tenant, used_day, principal, origin, cluster_name)
);
