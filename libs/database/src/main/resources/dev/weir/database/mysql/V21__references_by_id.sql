-- See ../migration. The statements must be repeatable, and MySQL has no ADD COLUMN IF NOT EXISTS.

SET @ddl = (SELECT IF(COUNT(*) > 0, 'DO 0',
    'ALTER TABLE content ADD uid VARCHAR(36), ADD declared INTEGER, ADD refs LONGTEXT, ADD INDEX content_by_uid (uid)')
  FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'content' AND column_name = 'uid');
PREPARE ddl FROM @ddl;
EXECUTE ddl;
DEALLOCATE PREPARE ddl;

SET @ddl = (SELECT IF(COUNT(*) > 0, 'DO 0',
    'ALTER TABLE trash ADD content_uid VARCHAR(36)')
  FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'trash' AND column_name = 'content_uid');
PREPARE ddl FROM @ddl;
EXECUTE ddl;
DEALLOCATE PREPARE ddl;
