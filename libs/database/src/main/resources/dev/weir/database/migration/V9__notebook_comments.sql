-- What people say about cells of notebooks. thread: the id of the comment that began it, which may be this one.
-- resolved_by: of the first of a thread; null while it is open.
CREATE TABLE notebook_comment (
  tenant       VARCHAR(63)  NOT NULL,
  slug         VARCHAR(510) NOT NULL,
  id           VARCHAR(36)  NOT NULL,
  thread       VARCHAR(36)  NOT NULL,
  cell         VARCHAR(64)  NOT NULL,
  author       VARCHAR(128) NOT NULL,
  written_at   BIGINT       NOT NULL,
  resolved_by  VARCHAR(128),
  comment_text ${text}      NOT NULL,
  CONSTRAINT notebook_comment_key PRIMARY KEY (tenant, slug, id)
);

-- Who is asked to look at a comment.
CREATE TABLE notebook_mention (
  tenant       VARCHAR(63)  NOT NULL,
  principal    VARCHAR(128) NOT NULL,
  id           VARCHAR(36)  NOT NULL,
  slug         VARCHAR(510) NOT NULL,
  CONSTRAINT notebook_mention_key PRIMARY KEY (tenant, principal, id)
);
