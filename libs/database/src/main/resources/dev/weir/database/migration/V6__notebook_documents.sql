-- The Yjs documents in which people write notebooks together. Edits are numbered by document.
-- version: of the notebook, which says what the document did after saved_edit.
-- state: the document after state_edit; later edits are rows of their own.
CREATE TABLE notebook_document (
  tenant      VARCHAR(63)   NOT NULL,
  slug        VARCHAR(510)  NOT NULL,
  document    VARCHAR(36)   NOT NULL,
  version     BIGINT        NOT NULL,
  state_edit  BIGINT        NOT NULL,
  saved_edit  BIGINT        NOT NULL,
  last_edit   BIGINT        NOT NULL,
  state       ${bytes}      NOT NULL,
  CONSTRAINT notebook_document_key PRIMARY KEY (tenant, slug),
  CONSTRAINT notebook_document_id UNIQUE (document)
);

CREATE TABLE notebook_edit (
  document    VARCHAR(36)   NOT NULL,
  edit        BIGINT        NOT NULL,
  principal   VARCHAR(128)  NOT NULL,
  content     ${bytes}      NOT NULL,
  CONSTRAINT notebook_edit_key PRIMARY KEY (document, edit)
);
