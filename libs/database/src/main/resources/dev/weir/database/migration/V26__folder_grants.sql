-- The folders that have a grant list. The columns readers and editors are encoded as in content.
CREATE TABLE content_folder (
  tenant   VARCHAR(63)  NOT NULL,
  folder   VARCHAR(200) NOT NULL,
  readers  VARCHAR      NOT NULL,
  editors  VARCHAR,
  CONSTRAINT content_folder_key PRIMARY KEY (tenant, folder)
);
