-- The users among the recipients of a report. user_id binds the name to the user who had it when it was added.
-- unsubscribed is 1 if that user has opted out; such a row outlives the user's removal from the report.
CREATE TABLE report_subscriber (
  tenant       VARCHAR(63)  NOT NULL,
  kind         VARCHAR(16)  NOT NULL,
  slug         VARCHAR(510) NOT NULL,
  user_name    VARCHAR(255) NOT NULL,
  user_id      VARCHAR(280) NOT NULL,
  unsubscribed INTEGER      NOT NULL,
  CONSTRAINT report_subscriber_key PRIMARY KEY (tenant, kind, slug, user_name),
  CONSTRAINT report_subscriber_of FOREIGN KEY (tenant, kind, slug)
    REFERENCES content (tenant, kind, slug) ON DELETE CASCADE
);

-- The outcomes of the recent automatic runs of notebooks. failure is null if every cell succeeded.
CREATE TABLE notebook_run_history (
  tenant         VARCHAR(63)   NOT NULL,
  kind           VARCHAR(16)   NOT NULL,
  slug           VARCHAR(510)  NOT NULL,
  job            VARCHAR(40)   NOT NULL,
  started_at     BIGINT        NOT NULL,
  ended_at       BIGINT        NOT NULL,
  failure        VARCHAR(2000),
  failure_access VARCHAR,
  CONSTRAINT notebook_run_history_key PRIMARY KEY (tenant, kind, slug, job),
  CONSTRAINT notebook_run_history_of FOREIGN KEY (tenant, kind, slug)
    REFERENCES content (tenant, kind, slug) ON DELETE CASCADE
);
