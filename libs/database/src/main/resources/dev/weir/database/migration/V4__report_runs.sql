-- What became of the runs of reports. alerting: whether the condition held; null where there is none.
CREATE TABLE report_run (
  tenant      VARCHAR(63)   NOT NULL,
  slug        VARCHAR(510)  NOT NULL,
  job         VARCHAR(40)   NOT NULL,
  state       VARCHAR(16)   NOT NULL,
  started_at  BIGINT        NOT NULL,
  ended_at    BIGINT        NOT NULL,
  alerting    INTEGER,
  sent        INTEGER       NOT NULL,
  message     VARCHAR(2000) NOT NULL,
  CONSTRAINT report_run_key PRIMARY KEY (tenant, slug, job)
);
