-- See ../migration. The statements must be repeatable.

CREATE TABLE IF NOT EXISTS certification (
  tenant        VARCHAR(63)   NOT NULL,
  kind          VARCHAR(16)   NOT NULL,
  object_id     VARCHAR(64)   NOT NULL,
  certified_by  VARCHAR(300)  NOT NULL,
  certified_at  BIGINT        NOT NULL,
  note          VARCHAR(1000) NOT NULL,
  declared      INTEGER       NOT NULL,
  PRIMARY KEY (tenant, kind, object_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS content_list (
  tenant       VARCHAR(63)   NOT NULL,
  id           VARCHAR(36)   NOT NULL,
  title        VARCHAR(200)  NOT NULL,
  description  VARCHAR(1000) NOT NULL,
  owner        VARCHAR(300)  NOT NULL,
  readers      LONGTEXT,
  editors      LONGTEXT,
  PRIMARY KEY (tenant, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS content_list_item (
  tenant     VARCHAR(63) NOT NULL,
  id         VARCHAR(36) NOT NULL,
  kind       VARCHAR(16) NOT NULL,
  object_id  VARCHAR(64) NOT NULL,
  ordinal    INTEGER     NOT NULL,
  PRIMARY KEY (tenant, id, kind, object_id),
  CONSTRAINT content_list_item_of FOREIGN KEY (tenant, id) REFERENCES content_list (tenant, id) ON DELETE CASCADE
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS sample_object (
  tenant     VARCHAR(63) NOT NULL,
  kind       VARCHAR(16) NOT NULL,
  object_id  VARCHAR(64) NOT NULL,
  PRIMARY KEY (tenant, kind, object_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS sign_in_link (
  secret_hash   VARCHAR(64)  NOT NULL,
  tenant        VARCHAR(63)  NOT NULL,
  user_id       VARCHAR(300) NOT NULL,
  address_hash  VARCHAR(64)  NOT NULL,
  expires_at    BIGINT       NOT NULL,
  state         VARCHAR(16)  NOT NULL,
  PRIMARY KEY (secret_hash)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS sign_in_permit (
  tenant        VARCHAR(63)  NOT NULL,
  user_id       VARCHAR(300) NOT NULL,
  CONSTRAINT sign_in_permit_key PRIMARY KEY (tenant, user_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS sign_in_request (
  id            VARCHAR(36) NOT NULL,
  address_hash  VARCHAR(64) NOT NULL,
  client_hash   VARCHAR(64) NOT NULL,
  requested_at  BIGINT      NOT NULL,
  PRIMARY KEY (id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};

CREATE TABLE IF NOT EXISTS warehouse_calendar (
  tenant                   VARCHAR(63) NOT NULL,
  time_zone                VARCHAR(64) NOT NULL,
  week_start               VARCHAR(9)  NOT NULL,
  fiscal_year_start_month  INTEGER     NOT NULL,
  PRIMARY KEY (tenant)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};
