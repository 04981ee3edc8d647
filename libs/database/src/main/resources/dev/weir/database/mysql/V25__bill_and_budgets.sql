-- See ../migration. The statements must be repeatable.

CREATE TABLE IF NOT EXISTS cluster_usage (
  tenant        VARCHAR(63)   NOT NULL,
  used_day      BIGINT        NOT NULL,
  cluster_name  VARCHAR(253)  NOT NULL,
  pod_millis    BIGINT        NOT NULL,
  core_millis   BIGINT        NOT NULL,
  busy_micros   BIGINT        NOT NULL,
  PRIMARY KEY (tenant, used_day, cluster_name)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS cluster_reading (
  tenant        VARCHAR(63)   NOT NULL,
  cluster_name  VARCHAR(253)  NOT NULL,
  counted_since BIGINT        NOT NULL,
  read_at       BIGINT        NOT NULL,
  pod_millis    BIGINT        NOT NULL,
  core_millis   BIGINT        NOT NULL,
  PRIMARY KEY (tenant, cluster_name)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS work_usage (
  tenant        VARCHAR(63)   NOT NULL,
  used_day      BIGINT        NOT NULL,
  cluster_name  VARCHAR(253)  NOT NULL,
  workload      VARCHAR(16)   NOT NULL,
  team          VARCHAR(63)   NOT NULL,
  principal     VARCHAR(280)  NOT NULL,
  origin        VARCHAR(16)   NOT NULL,
  operations    BIGINT        NOT NULL,
  busy_micros   BIGINT        NOT NULL,
  PRIMARY KEY (tenant, used_day, cluster_name, workload, team, principal, origin)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS role_usage (
  tenant        VARCHAR(63)   NOT NULL,
  used_day      BIGINT        NOT NULL,
  cluster_name  VARCHAR(253)  NOT NULL,
  role_id       VARCHAR(280)  NOT NULL,
  busy_micros   BIGINT        NOT NULL,
  PRIMARY KEY (tenant, used_day, cluster_name, role_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS usage_writer (
  id            VARCHAR(36)   NOT NULL,
  last_entry    BIGINT        NOT NULL,
  used_day      BIGINT        NOT NULL,
  PRIMARY KEY (id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS role_budget (
  tenant        VARCHAR(63)   NOT NULL,
  role_id       VARCHAR(280)  NOT NULL,
  monthly_limit VARCHAR(32)   NOT NULL,
  priced        INTEGER       NOT NULL,
  warn_percent  INTEGER       NOT NULL,
  refuses       INTEGER       NOT NULL,
  managed       INTEGER       NOT NULL,
  PRIMARY KEY (tenant, role_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};
