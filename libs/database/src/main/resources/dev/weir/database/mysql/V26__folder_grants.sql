-- The folders that have a grant list. The columns readers and editors are encoded as in content.
CREATE TABLE IF NOT EXISTS content_folder (
  tenant   VARCHAR(63)  NOT NULL,
  folder   VARCHAR(200) NOT NULL,
  readers  LONGTEXT     NOT NULL,
  editors  LONGTEXT,
  PRIMARY KEY (tenant, folder)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC COLLATE = ${collation};
