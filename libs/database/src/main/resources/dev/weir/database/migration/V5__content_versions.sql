-- Dashboards and notebooks as they were saved, the newest version too. saved_by: of what was there before, its owner.

CREATE TABLE content_version (
  tenant      VARCHAR(63)  NOT NULL,
  kind        VARCHAR(16)  NOT NULL,
  slug        VARCHAR(510) NOT NULL,
  version     BIGINT       NOT NULL,
  saved_by    VARCHAR(128) NOT NULL,
  saved_at    BIGINT       NOT NULL,
  resource    ${text}      NOT NULL,
  CONSTRAINT content_version_key PRIMARY KEY (tenant, kind, slug, version)
);

INSERT INTO content_version (tenant, kind, slug, version, saved_by, saved_at, resource)
  SELECT tenant, kind, slug, version, owner, updated_at, resource FROM content;
