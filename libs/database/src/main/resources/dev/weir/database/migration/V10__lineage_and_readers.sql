-- What tables and views are made of, and who reads them, added up from the statements that ran.
-- id: SHA-256 of the names that a row is about, hexadecimal: together they are too long for a key.

-- column_map: by column of the target those of the source that its values come from, as JSON; null: not known.
-- statement: the last one that wrote it, and who ran it; both empty for a view that was only found.
CREATE TABLE derivation (
  tenant      VARCHAR(63)   NOT NULL,
  id          VARCHAR(64)   NOT NULL,
  target      VARCHAR(600)  NOT NULL,
  source      VARCHAR(600)  NOT NULL,
  column_map  ${text},
  statement   VARCHAR(1000) NOT NULL,
  principal   VARCHAR(128)  NOT NULL,
  made_at     BIGINT        NOT NULL,
  CONSTRAINT derivation_key PRIMARY KEY (tenant, id)
);
CREATE INDEX derivation_by_target ON derivation (tenant, target);
CREATE INDEX derivation_by_source ON derivation (tenant, source);

-- day: since 1970, in UTC. origin, object: the kind and the name of what asked; the name is empty for a person.
CREATE TABLE table_reader (
  tenant      VARCHAR(63)   NOT NULL,
  id          VARCHAR(64)   NOT NULL,
  relation    VARCHAR(600)  NOT NULL,
  used_day    BIGINT        NOT NULL,
  principal   VARCHAR(128)  NOT NULL,
  origin      VARCHAR(16)   NOT NULL,
  object      VARCHAR(510)  NOT NULL,
  uses        BIGINT        NOT NULL,
  last_at     BIGINT        NOT NULL,
  CONSTRAINT table_reader_key PRIMARY KEY (tenant, id)
);
CREATE INDEX table_reader_by_relation ON table_reader (tenant, relation);
CREATE INDEX table_reader_by_time ON table_reader (tenant, last_at);

CREATE TABLE table_query (
  tenant      VARCHAR(63)   NOT NULL,
  id          VARCHAR(64)   NOT NULL,
  relation    VARCHAR(600)  NOT NULL,
  statement   VARCHAR(1000) NOT NULL,
  principal   VARCHAR(128)  NOT NULL,
  origin      VARCHAR(16)   NOT NULL,
  object      VARCHAR(510)  NOT NULL,
  uses        BIGINT        NOT NULL,
  last_at     BIGINT        NOT NULL,
  CONSTRAINT table_query_key PRIMARY KEY (tenant, id)
);
CREATE INDEX table_query_by_relation ON table_query (tenant, relation);
CREATE INDEX table_query_by_time ON table_query (tenant, last_at);

-- How far the log of each gateway's process has been added up.
CREATE TABLE use_log (
  id          VARCHAR(64)   NOT NULL,
  last_number BIGINT        NOT NULL,
  read_at     BIGINT        NOT NULL,
  CONSTRAINT use_log_key PRIMARY KEY (id)
);
