-- object_id: the uid of a dashboard, notebook or model, or the UUID of a table or view. These rows do not move to the
-- trash, because an ID is never reused.
-- declared: 1 if an annotation of the resource sets the mark.
CREATE TABLE certification (
  tenant        VARCHAR(63)   NOT NULL,
  kind          VARCHAR(16)   NOT NULL,
  object_id     VARCHAR(64)   NOT NULL,
  certified_by  VARCHAR(300)  NOT NULL,
  certified_at  BIGINT        NOT NULL,
  note          VARCHAR(1000) NOT NULL,
  declared      INTEGER       NOT NULL,
  CONSTRAINT certification_key PRIMARY KEY (tenant, kind, object_id)
);

-- readers, editors: as in the table content.
CREATE TABLE content_list (
  tenant       VARCHAR(63)   NOT NULL,
  id           VARCHAR(36)   NOT NULL,
  title        VARCHAR(200)  NOT NULL,
  description  VARCHAR(1000) NOT NULL,
  owner        VARCHAR(300)  NOT NULL,
  readers      VARCHAR,
  editors      VARCHAR,
  CONSTRAINT content_list_key PRIMARY KEY (tenant, id)
);

CREATE TABLE content_list_item (
  tenant     VARCHAR(63) NOT NULL,
  id         VARCHAR(36) NOT NULL,
  kind       VARCHAR(16) NOT NULL,
  object_id  VARCHAR(64) NOT NULL,
  ordinal    INTEGER     NOT NULL,
  CONSTRAINT content_list_item_key PRIMARY KEY (tenant, id, kind, object_id),
  CONSTRAINT content_list_item_of FOREIGN KEY (tenant, id) REFERENCES content_list (tenant, id) ON DELETE CASCADE
);

-- The objects that were generated as sample data. Only these are removed with it.
CREATE TABLE sample_object (
  tenant     VARCHAR(63) NOT NULL,
  kind       VARCHAR(16) NOT NULL,
  object_id  VARCHAR(64) NOT NULL,
  CONSTRAINT sample_object_key PRIMARY KEY (tenant, kind, object_id)
);

-- Only the SHA-256 hashes of a link's secret and of its recipient's address are stored.
-- state: PENDING, USED or REVOKED.
CREATE TABLE sign_in_link (
  secret_hash   VARCHAR(64)  NOT NULL,
  tenant        VARCHAR(63)  NOT NULL,
  user_id       VARCHAR(300) NOT NULL,
  address_hash  VARCHAR(64)  NOT NULL,
  expires_at    BIGINT       NOT NULL,
  state         VARCHAR(16)  NOT NULL,
  CONSTRAINT sign_in_link_key PRIMARY KEY (secret_hash)
);

-- The users whose address an administrator set, and whose access was not revoked afterwards.
CREATE TABLE sign_in_permit (
  tenant        VARCHAR(63)  NOT NULL,
  user_id       VARCHAR(300) NOT NULL,
  CONSTRAINT sign_in_permit_key PRIMARY KEY (tenant, user_id)
);

-- Recent requests for sign-in links, which all web servers count for the rate limits.
CREATE TABLE sign_in_request (
  id            VARCHAR(36) NOT NULL,
  address_hash  VARCHAR(64) NOT NULL,
  client_hash   VARCHAR(64) NOT NULL,
  requested_at  BIGINT      NOT NULL,
  CONSTRAINT sign_in_request_key PRIMARY KEY (id)
);

-- The calendar that an administrator set in the web app. A Warehouse's spec.calendar takes precedence.
CREATE TABLE warehouse_calendar (
  tenant                   VARCHAR(63) NOT NULL,
  time_zone                VARCHAR(64) NOT NULL,
  week_start               VARCHAR(9)  NOT NULL,
  fiscal_year_start_month  INTEGER     NOT NULL,
  CONSTRAINT warehouse_calendar_key PRIMARY KEY (tenant)
);
