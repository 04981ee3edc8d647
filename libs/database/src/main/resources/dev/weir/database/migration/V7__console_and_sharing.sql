-- What people keep in the console and how they share: saved queries, the tabs of consoles, rights on dashboards.

CREATE TABLE saved_query (
  tenant      VARCHAR(63)  NOT NULL,
  id          VARCHAR(36)  NOT NULL,
  title       VARCHAR(200) NOT NULL,
  statement   ${text}      NOT NULL,
  owner       VARCHAR(128) NOT NULL,
  shared      INTEGER      NOT NULL,
  updated_at  BIGINT       NOT NULL,
  CONSTRAINT saved_query_key PRIMARY KEY (tenant, id)
);

-- saved_query: the one that the tab was opened from.
CREATE TABLE console_tab (
  tenant      VARCHAR(63)  NOT NULL,
  principal   VARCHAR(128) NOT NULL,
  id          VARCHAR(36)  NOT NULL,
  title       VARCHAR(200) NOT NULL,
  statement   ${text}      NOT NULL,
  saved_query VARCHAR(36),
  opened_at   BIGINT       NOT NULL,
  CONSTRAINT console_tab_key PRIMARY KEY (tenant, principal, id)
);

-- Roles that may see an object, and those that may change it too, a line each; without readers everybody sees it.
ALTER TABLE content ADD COLUMN readers ${text};
ALTER TABLE content ADD COLUMN editors ${text};

-- Who sees a dashboard in the frame of another site. Of the token only its SHA-256 is kept, hexadecimal.
CREATE TABLE guest_token (
  token_hash  VARCHAR(64)  NOT NULL,
  tenant      VARCHAR(63)  NOT NULL,
  slug        VARCHAR(510) NOT NULL,
  role_name   VARCHAR(255) NOT NULL,
  sites       ${text}      NOT NULL,
  made_by     VARCHAR(128) NOT NULL,
  expires_at  BIGINT       NOT NULL,
  CONSTRAINT guest_token_key PRIMARY KEY (token_hash)
);
CREATE INDEX guest_token_by_expiry ON guest_token (expires_at);
