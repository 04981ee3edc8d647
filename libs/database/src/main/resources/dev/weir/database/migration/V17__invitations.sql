-- Invitation links. Only the SHA-256 hash of the link's secret is stored.
-- parent_token: the ID of the token that created the invitation, which limits the token that the invitation issues.
-- state: PENDING, ACCEPTED or REVOKED.
CREATE TABLE invitation (
  secret_hash   VARCHAR(64)   NOT NULL,
  tenant        VARCHAR(63)   NOT NULL,
  user_id       VARCHAR(300)  NOT NULL,
  created_by    VARCHAR(300)  NOT NULL,
  parent_token  VARCHAR(64)   NOT NULL,
  created_at    BIGINT        NOT NULL,
  expires_at    BIGINT        NOT NULL,
  state         VARCHAR(16)   NOT NULL,
  CONSTRAINT invitation_key PRIMARY KEY (secret_hash)
);
CREATE INDEX invitation_by_user ON invitation (tenant, user_id);
