-- What each cell of a notebook gave when somebody who may change the notebook last ran it.
-- letters: of the document, so that the oldest can make room.
CREATE TABLE notebook_result (
  tenant      VARCHAR(63)   NOT NULL,
  slug        VARCHAR(510)  NOT NULL,
  cell        VARCHAR(63)   NOT NULL,
  owner       VARCHAR(128)  NOT NULL,
  ended_at    BIGINT        NOT NULL,
  letters     INTEGER       NOT NULL,
  document    ${text}       NOT NULL,
  CONSTRAINT notebook_result_key PRIMARY KEY (tenant, slug, cell)
);
