-- The users and roles with whom a saved query is shared, in the format of the same columns of content.
ALTER TABLE saved_query ADD COLUMN readers ${text};
ALTER TABLE saved_query ADD COLUMN editors ${text};

-- A deleted object that can be restored. Its rows are not in their own tables, so no other query or release finds them.
CREATE TABLE trash (
  tenant         VARCHAR(63)  NOT NULL,
  id             VARCHAR(36)  NOT NULL,
  kind           VARCHAR(16)  NOT NULL,
  original_slug  VARCHAR(510) NOT NULL,
  title          VARCHAR(200) NOT NULL,
  owner          VARCHAR(280) NOT NULL,
  deleted_by     VARCHAR(280) NOT NULL,
  deleted_at     BIGINT       NOT NULL,
  CONSTRAINT trash_key PRIMARY KEY (tenant, id)
);

-- row_json: one row of source_table, as a JSON object by column name.
CREATE TABLE trash_row (
  tenant        VARCHAR(63) NOT NULL,
  id            VARCHAR(36) NOT NULL,
  ordinal       INTEGER     NOT NULL,
  source_table  VARCHAR(63) NOT NULL,
  row_json      ${text}     NOT NULL,
  CONSTRAINT trash_row_key PRIMARY KEY (tenant, id, ordinal),
  CONSTRAINT trash_row_of FOREIGN KEY (tenant, id) REFERENCES trash (tenant, id) ON DELETE CASCADE
);

-- How often a user opened an object on one day. used_day: days since 1970 in UTC.
CREATE TABLE content_use (
  tenant     VARCHAR(63)  NOT NULL,
  used_day   BIGINT       NOT NULL,
  kind       VARCHAR(16)  NOT NULL,
  slug       VARCHAR(510) NOT NULL,
  principal  VARCHAR(280) NOT NULL,
  uses       BIGINT       NOT NULL,
  CONSTRAINT content_use_key PRIMARY KEY (tenant, used_day, kind, slug, principal)
);
