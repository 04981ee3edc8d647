-- The time of each cluster's pods. busy_micros: the sum of the cluster's rows in work_usage.
CREATE TABLE cluster_usage (
  tenant        VARCHAR(63)   NOT NULL,
  used_day      BIGINT        NOT NULL,
  cluster_name  VARCHAR(253)  NOT NULL,
  pod_millis    BIGINT        NOT NULL,
  core_millis   BIGINT        NOT NULL,
  busy_micros   BIGINT        NOT NULL,
  CONSTRAINT cluster_usage_key PRIMARY KEY (tenant, used_day, cluster_name)
);

-- The last cumulative reading that was added to cluster_usage.
CREATE TABLE cluster_reading (
  tenant        VARCHAR(63)   NOT NULL,
  cluster_name  VARCHAR(253)  NOT NULL,
  counted_since BIGINT        NOT NULL,
  read_at       BIGINT        NOT NULL,
  pod_millis    BIGINT        NOT NULL,
  core_millis   BIGINT        NOT NULL,
  CONSTRAINT cluster_reading_key PRIMARY KEY (tenant, cluster_name)
);

-- The slot time by which cluster_usage is shared out. Each day with pod time has a row of the workload UNUSED.
CREATE TABLE work_usage (
  tenant        VARCHAR(63)   NOT NULL,
  used_day      BIGINT        NOT NULL,
  cluster_name  VARCHAR(253)  NOT NULL,
  workload      VARCHAR(16)   NOT NULL,
  team          VARCHAR(63)   NOT NULL,
  principal     VARCHAR(280)  NOT NULL,
  origin        VARCHAR(16)   NOT NULL,
  operations    BIGINT        NOT NULL,
  busy_micros   BIGINT        NOT NULL,
  CONSTRAINT work_usage_key PRIMARY KEY (tenant, used_day, cluster_name, workload, team, principal, origin)
);

-- The same time for each role that the caller held.
CREATE TABLE role_usage (
  tenant        VARCHAR(63)   NOT NULL,
  used_day      BIGINT        NOT NULL,
  cluster_name  VARCHAR(253)  NOT NULL,
  role_id       VARCHAR(280)  NOT NULL,
  busy_micros   BIGINT        NOT NULL,
  CONSTRAINT role_usage_key PRIMARY KEY (tenant, used_day, cluster_name, role_id)
);

-- The last entry that each gateway process has added, so that a repeated batch is counted once.
CREATE TABLE usage_writer (
  id            VARCHAR(36)   NOT NULL,
  last_entry    BIGINT        NOT NULL,
  used_day      BIGINT        NOT NULL,
  CONSTRAINT usage_writer_key PRIMARY KEY (id)
);

-- monthly_limit: a decimal number; an amount if priced is 1, and otherwise pod-hours.
CREATE TABLE role_budget (
  tenant        VARCHAR(63)   NOT NULL,
  role_id       VARCHAR(280)  NOT NULL,
  monthly_limit VARCHAR(32)   NOT NULL,
  priced        INTEGER       NOT NULL,
  warn_percent  INTEGER       NOT NULL,
  refuses       INTEGER       NOT NULL,
  managed       INTEGER       NOT NULL,
  CONSTRAINT role_budget_key PRIMARY KEY (tenant, role_id)
);
