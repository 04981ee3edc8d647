-- The schema of ../migration at version 20, for MySQL and MariaDB. Those files describe the columns.
--
-- DDL is not transactional here, so an interrupted migration runs again from its start: every statement must be repeatable.
-- ${collation} compares strings by code point, including trailing spaces.
-- An InnoDB key holds at most 768 characters. A longer key contains the SHA-256 of a column instead, which rules it out as the
-- primary key. The invisible columns for this start with an underscore, and are not part of a backup.

CREATE TABLE IF NOT EXISTS content (
  tenant       VARCHAR(63) NOT NULL,
  kind         VARCHAR(16) NOT NULL,
  slug         VARCHAR(510) NOT NULL,
  title        VARCHAR(200) NOT NULL,
  folder       VARCHAR(200),
  parts        INTEGER NOT NULL,
  resource     LONGTEXT NOT NULL,
  version      BIGINT NOT NULL,
  owner        VARCHAR(280) NOT NULL,
  created_at   BIGINT NOT NULL,
  updated_at   BIGINT NOT NULL,
  readers      LONGTEXT,
  editors      LONGTEXT,
  authors      LONGTEXT,
  authored_at  BIGINT,
  PRIMARY KEY (tenant, kind, slug)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS content_relation (
  tenant    VARCHAR(63) NOT NULL,
  kind      VARCHAR(16) NOT NULL,
  slug      VARCHAR(510) NOT NULL,
  ordinal   INTEGER NOT NULL,
  relation  VARCHAR(600) NOT NULL,
  PRIMARY KEY (tenant, kind, slug, ordinal),
  CONSTRAINT content_relation_of FOREIGN KEY (tenant, kind, slug)
    REFERENCES content (tenant, kind, slug) ON DELETE CASCADE
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS favourite (
  tenant      VARCHAR(63) NOT NULL,
  principal   VARCHAR(280) NOT NULL,
  kind        VARCHAR(16) NOT NULL,
  slug        VARCHAR(510) NOT NULL,
  starred_at  BIGINT NOT NULL,
  _row        BIGINT NOT NULL AUTO_INCREMENT INVISIBLE,
  _principal  BINARY(32) AS (UNHEX(SHA2(principal, 256))) STORED INVISIBLE,
  PRIMARY KEY (_row),
  CONSTRAINT favourite_key UNIQUE (tenant, _principal, kind, slug),
  INDEX favourite_by_principal (tenant, principal)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS visit (
  tenant      VARCHAR(63) NOT NULL,
  principal   VARCHAR(280) NOT NULL,
  kind        VARCHAR(16) NOT NULL,
  slug        VARCHAR(510) NOT NULL,
  visited_at  BIGINT NOT NULL,
  _row        BIGINT NOT NULL AUTO_INCREMENT INVISIBLE,
  _principal  BINARY(32) AS (UNHEX(SHA2(principal, 256))) STORED INVISIBLE,
  PRIMARY KEY (_row),
  CONSTRAINT visit_key UNIQUE (tenant, _principal, kind, slug),
  INDEX visit_by_time (tenant, principal, visited_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS browser_session (
  secret_hash   VARCHAR(64) NOT NULL,
  tenant        VARCHAR(63) NOT NULL,
  principal     VARCHAR(128) NOT NULL,
  sealed_token  VARCHAR(8000) NOT NULL,
  created_at    BIGINT NOT NULL,
  expires_at    BIGINT NOT NULL,
  PRIMARY KEY (secret_hash),
  INDEX browser_session_by_principal (tenant, principal, created_at),
  INDEX browser_session_by_expiry (expires_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS audit_log (
  id         VARCHAR(36) NOT NULL,
  tenant     VARCHAR(63) NOT NULL,
  logged_at  BIGINT NOT NULL,
  principal  VARCHAR(128) NOT NULL,
  action     VARCHAR(32) NOT NULL,
  object     VARCHAR(600) NOT NULL,
  outcome    VARCHAR(64) NOT NULL,
  PRIMARY KEY (id),
  INDEX audit_log_by_time (tenant, logged_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS job (
  id            VARCHAR(40) NOT NULL,
  tenant        VARCHAR(63) NOT NULL,
  principal     VARCHAR(280) NOT NULL,
  kind          VARCHAR(32) NOT NULL,
  subject       VARCHAR(600) NOT NULL,
  job_key       VARCHAR(700) NOT NULL,
  priority      INTEGER NOT NULL,
  turn          BIGINT NOT NULL,
  state         VARCHAR(16) NOT NULL,
  attempt       INTEGER NOT NULL,
  attempts_max  INTEGER NOT NULL,
  arguments     LONGTEXT NOT NULL,
  percent_done  DOUBLE PRECISION NOT NULL,
  progress      VARCHAR(600) NOT NULL,
  checkpoint    LONGTEXT,
  result        LONGTEXT,
  failure       LONGTEXT,
  worker        VARCHAR(128),
  lease         VARCHAR(64),
  lease_until   BIGINT,
  stopping      INTEGER NOT NULL,
  created_at    BIGINT NOT NULL,
  due_at        BIGINT NOT NULL,
  started_at    BIGINT,
  ended_at      BIGINT,
  PRIMARY KEY (id),
  CONSTRAINT job_once UNIQUE (tenant, job_key),
  INDEX job_by_state (state, due_at),
  INDEX job_by_tenant (tenant, id),
  INDEX job_by_end (ended_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS held_lock (
  name        VARCHAR(200) NOT NULL,
  holder      VARCHAR(64) NOT NULL,
  held_until  BIGINT NOT NULL,
  PRIMARY KEY (name)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS schedule_state (
  tenant      VARCHAR(63) NOT NULL,
  kind        VARCHAR(16) NOT NULL,
  slug        VARCHAR(510) NOT NULL,
  definition  LONGTEXT NOT NULL,
  next_at     BIGINT,
  snapshots   LONGTEXT,
  last_job    VARCHAR(40),
  PRIMARY KEY (tenant, kind, slug)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS notebook_run (
  tenant          VARCHAR(63) NOT NULL,
  slug            VARCHAR(510) NOT NULL,
  job             VARCHAR(40) NOT NULL,
  owner           VARCHAR(280) NOT NULL,
  state           VARCHAR(16) NOT NULL,
  started_at      BIGINT NOT NULL,
  ended_at        BIGINT NOT NULL,
  failure         VARCHAR(2000),
  document        LONGTEXT NOT NULL,
  failure_access  LONGTEXT,
  PRIMARY KEY (tenant, slug)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS notebook_result (
  tenant    VARCHAR(63) NOT NULL,
  slug      VARCHAR(510) NOT NULL,
  cell      VARCHAR(63) NOT NULL,
  owner     VARCHAR(280) NOT NULL,
  ended_at  BIGINT NOT NULL,
  letters   INTEGER NOT NULL,
  document  LONGTEXT NOT NULL,
  PRIMARY KEY (tenant, slug, cell)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS report_run (
  tenant          VARCHAR(63) NOT NULL,
  slug            VARCHAR(510) NOT NULL,
  job             VARCHAR(40) NOT NULL,
  state           VARCHAR(16) NOT NULL,
  started_at      BIGINT NOT NULL,
  ended_at        BIGINT NOT NULL,
  alerting        INTEGER,
  sent            INTEGER NOT NULL,
  message         VARCHAR(2000) NOT NULL,
  message_access  LONGTEXT,
  PRIMARY KEY (tenant, slug, job)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS content_version (
  tenant    VARCHAR(63) NOT NULL,
  kind      VARCHAR(16) NOT NULL,
  slug      VARCHAR(510) NOT NULL,
  version   BIGINT NOT NULL,
  saved_by  VARCHAR(128) NOT NULL,
  saved_at  BIGINT NOT NULL,
  resource  LONGTEXT NOT NULL,
  PRIMARY KEY (tenant, kind, slug, version)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS notebook_document (
  tenant      VARCHAR(63) NOT NULL,
  slug        VARCHAR(510) NOT NULL,
  document    VARCHAR(36) NOT NULL,
  version     BIGINT NOT NULL,
  state_edit  BIGINT NOT NULL,
  saved_edit  BIGINT NOT NULL,
  last_edit   BIGINT NOT NULL,
  state       LONGBLOB NOT NULL,
  PRIMARY KEY (tenant, slug),
  CONSTRAINT notebook_document_id UNIQUE (document)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS notebook_edit (
  document   VARCHAR(36) NOT NULL,
  edit       BIGINT NOT NULL,
  principal  VARCHAR(280) NOT NULL,
  content    LONGBLOB NOT NULL,
  PRIMARY KEY (document, edit)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS saved_query (
  tenant      VARCHAR(63) NOT NULL,
  id          VARCHAR(36) NOT NULL,
  title       VARCHAR(200) NOT NULL,
  statement   LONGTEXT NOT NULL,
  owner       VARCHAR(280) NOT NULL,
  shared      INTEGER NOT NULL,
  updated_at  BIGINT NOT NULL,
  readers     LONGTEXT,
  editors     LONGTEXT,
  parameters  LONGTEXT,
  PRIMARY KEY (tenant, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS console_tab (
  tenant       VARCHAR(63) NOT NULL,
  principal    VARCHAR(280) NOT NULL,
  id           VARCHAR(36) NOT NULL,
  title        VARCHAR(200) NOT NULL,
  statement    LONGTEXT NOT NULL,
  saved_query  VARCHAR(36),
  opened_at    BIGINT NOT NULL,
  parameters   LONGTEXT,
  PRIMARY KEY (tenant, principal, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS guest_token (
  token_hash  VARCHAR(64) NOT NULL,
  tenant      VARCHAR(63) NOT NULL,
  slug        VARCHAR(510) NOT NULL,
  role_name   VARCHAR(280) NOT NULL,
  sites       LONGTEXT NOT NULL,
  made_by     VARCHAR(280) NOT NULL,
  expires_at  BIGINT NOT NULL,
  PRIMARY KEY (token_hash),
  INDEX guest_token_by_expiry (expires_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS notebook_comment (
  tenant        VARCHAR(63) NOT NULL,
  slug          VARCHAR(510) NOT NULL,
  id            VARCHAR(36) NOT NULL,
  thread        VARCHAR(36) NOT NULL,
  cell          VARCHAR(64) NOT NULL,
  author        VARCHAR(280) NOT NULL,
  written_at    BIGINT NOT NULL,
  resolved_by   VARCHAR(128),
  comment_text  LONGTEXT NOT NULL,
  PRIMARY KEY (tenant, slug, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS notebook_mention (
  tenant     VARCHAR(63) NOT NULL,
  principal  VARCHAR(280) NOT NULL,
  id         VARCHAR(36) NOT NULL,
  slug       VARCHAR(510) NOT NULL,
  PRIMARY KEY (tenant, principal, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS derivation (
  tenant      VARCHAR(63) NOT NULL,
  id          VARCHAR(64) NOT NULL,
  target      VARCHAR(600) NOT NULL,
  source      VARCHAR(600) NOT NULL,
  column_map  LONGTEXT,
  statement   VARCHAR(1000) NOT NULL,
  principal   VARCHAR(280) NOT NULL,
  made_at     BIGINT NOT NULL,
  PRIMARY KEY (tenant, id),
  INDEX derivation_by_target (tenant, target),
  INDEX derivation_by_source (tenant, source)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS table_reader (
  tenant     VARCHAR(63) NOT NULL,
  id         VARCHAR(64) NOT NULL,
  relation   VARCHAR(600) NOT NULL,
  used_day   BIGINT NOT NULL,
  principal  VARCHAR(280) NOT NULL,
  origin     VARCHAR(16) NOT NULL,
  object     VARCHAR(510) NOT NULL,
  uses       BIGINT NOT NULL,
  last_at    BIGINT NOT NULL,
  PRIMARY KEY (tenant, id),
  INDEX table_reader_by_relation (tenant, relation),
  INDEX table_reader_by_time (tenant, last_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS table_query (
  tenant     VARCHAR(63) NOT NULL,
  id         VARCHAR(64) NOT NULL,
  relation   VARCHAR(600) NOT NULL,
  statement  VARCHAR(1000) NOT NULL,
  principal  VARCHAR(280) NOT NULL,
  origin     VARCHAR(16) NOT NULL,
  object     VARCHAR(510) NOT NULL,
  uses       BIGINT NOT NULL,
  last_at    BIGINT NOT NULL,
  PRIMARY KEY (tenant, id),
  INDEX table_query_by_relation (tenant, relation),
  INDEX table_query_by_time (tenant, last_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS use_log (
  id           VARCHAR(64) NOT NULL,
  last_number  BIGINT NOT NULL,
  read_at      BIGINT NOT NULL,
  PRIMARY KEY (id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS query_history (
  tenant     VARCHAR(63) NOT NULL,
  id         VARCHAR(64) NOT NULL,
  principal  VARCHAR(280) NOT NULL,
  status     LONGTEXT NOT NULL,
  summaries  LONGTEXT,
  PRIMARY KEY (tenant, id),
  INDEX query_history_by_principal (tenant, principal, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS query_usage (
  tenant              VARCHAR(63) NOT NULL,
  used_day            BIGINT NOT NULL,
  principal           VARCHAR(280) NOT NULL,
  origin              VARCHAR(16) NOT NULL,
  cluster_name        VARCHAR(253) NOT NULL,
  queries             BIGINT NOT NULL,
  failed_queries      BIGINT NOT NULL,
  cache_hits          BIGINT NOT NULL,
  unmeasured_queries  BIGINT NOT NULL,
  rows_returned       BIGINT NOT NULL,
  bytes_scanned       BIGINT NOT NULL,
  cpu_micros          BIGINT NOT NULL,
  PRIMARY KEY (tenant, used_day, principal, origin, cluster_name)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS topic_message (
  id          BIGINT NOT NULL AUTO_INCREMENT,
  topic       LONGTEXT NOT NULL,
  message     LONGTEXT NOT NULL,
  created_at  BIGINT NOT NULL,
  PRIMARY KEY (id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS query_cache_hits (
  tenant     VARCHAR(63) NOT NULL,
  last_id    VARCHAR(64) NOT NULL,
  first_id   VARCHAR(64) NOT NULL,
  principal  VARCHAR(280) NOT NULL,
  hits       INTEGER NOT NULL,
  ids        LONGTEXT NOT NULL,
  statuses   LONGTEXT NOT NULL,
  summaries  LONGTEXT,
  PRIMARY KEY (tenant, last_id),
  INDEX query_cache_hits_by_principal (tenant, principal, last_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS trash (
  tenant         VARCHAR(63) NOT NULL,
  id             VARCHAR(36) NOT NULL,
  kind           VARCHAR(16) NOT NULL,
  original_slug  VARCHAR(510) NOT NULL,
  title          VARCHAR(200) NOT NULL,
  owner          VARCHAR(280) NOT NULL,
  deleted_by     VARCHAR(280) NOT NULL,
  deleted_at     BIGINT NOT NULL,
  PRIMARY KEY (tenant, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS trash_row (
  tenant        VARCHAR(63) NOT NULL,
  id            VARCHAR(36) NOT NULL,
  ordinal       INTEGER NOT NULL,
  source_table  VARCHAR(63) NOT NULL,
  row_json      LONGTEXT NOT NULL,
  PRIMARY KEY (tenant, id, ordinal),
  CONSTRAINT trash_row_of FOREIGN KEY (tenant, id)
    REFERENCES trash (tenant, id) ON DELETE CASCADE
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS content_use (
  tenant      VARCHAR(63) NOT NULL,
  used_day    BIGINT NOT NULL,
  kind        VARCHAR(16) NOT NULL,
  slug        VARCHAR(510) NOT NULL,
  principal   VARCHAR(280) NOT NULL,
  uses        BIGINT NOT NULL,
  _row        BIGINT NOT NULL AUTO_INCREMENT INVISIBLE,
  _principal  BINARY(32) AS (UNHEX(SHA2(principal, 256))) STORED INVISIBLE,
  PRIMARY KEY (_row),
  CONSTRAINT content_use_key UNIQUE (tenant, used_day, kind, slug, _principal)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS invitation (
  secret_hash   VARCHAR(64) NOT NULL,
  tenant        VARCHAR(63) NOT NULL,
  user_id       VARCHAR(300) NOT NULL,
  created_by    VARCHAR(300) NOT NULL,
  parent_token  VARCHAR(64) NOT NULL,
  created_at    BIGINT NOT NULL,
  expires_at    BIGINT NOT NULL,
  state         VARCHAR(16) NOT NULL,
  PRIMARY KEY (secret_hash),
  INDEX invitation_by_user (tenant, user_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS content_usage (
  tenant              VARCHAR(63) NOT NULL,
  used_day            BIGINT NOT NULL,
  principal           VARCHAR(280) NOT NULL,
  origin              VARCHAR(16) NOT NULL,
  cluster_name        VARCHAR(253) NOT NULL,
  origin_name         VARCHAR(510) NOT NULL,
  queries             BIGINT NOT NULL,
  failed_queries      BIGINT NOT NULL,
  cache_hits          BIGINT NOT NULL,
  unmeasured_queries  BIGINT NOT NULL,
  rows_returned       BIGINT NOT NULL,
  bytes_scanned       BIGINT NOT NULL,
  cpu_micros          BIGINT NOT NULL,
  _row                BIGINT NOT NULL AUTO_INCREMENT INVISIBLE,
  _origin_name        BINARY(32) AS (UNHEX(SHA2(origin_name, 256))) STORED INVISIBLE,
  PRIMARY KEY (_row),
  CONSTRAINT content_usage_key UNIQUE (tenant, used_day, principal, origin, cluster_name, _origin_name),
  INDEX content_usage_by_name (tenant, origin, origin_name, used_day)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS usage_price (
  tenant    VARCHAR(63) NOT NULL,
  cpu_hour  VARCHAR(400) NOT NULL,
  currency  VARCHAR(3) NOT NULL,
  PRIMARY KEY (tenant)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS report_subscriber (
  tenant        VARCHAR(63) NOT NULL,
  kind          VARCHAR(16) NOT NULL,
  slug          VARCHAR(510) NOT NULL,
  user_name     VARCHAR(255) NOT NULL,
  user_id       VARCHAR(280) NOT NULL,
  unsubscribed  INTEGER NOT NULL,
  _row          BIGINT NOT NULL AUTO_INCREMENT INVISIBLE,
  _user_name    BINARY(32) AS (UNHEX(SHA2(user_name, 256))) STORED INVISIBLE,
  PRIMARY KEY (_row),
  CONSTRAINT report_subscriber_key UNIQUE (tenant, kind, slug, _user_name),
  CONSTRAINT report_subscriber_of FOREIGN KEY (tenant, kind, slug)
    REFERENCES content (tenant, kind, slug) ON DELETE CASCADE
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS notebook_run_history (
  tenant          VARCHAR(63) NOT NULL,
  kind            VARCHAR(16) NOT NULL,
  slug            VARCHAR(510) NOT NULL,
  job             VARCHAR(40) NOT NULL,
  started_at      BIGINT NOT NULL,
  ended_at        BIGINT NOT NULL,
  failure         VARCHAR(2000),
  failure_access  LONGTEXT,
  PRIMARY KEY (tenant, kind, slug, job),
  CONSTRAINT notebook_run_history_of FOREIGN KEY (tenant, kind, slug)
    REFERENCES content (tenant, kind, slug) ON DELETE CASCADE
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};
