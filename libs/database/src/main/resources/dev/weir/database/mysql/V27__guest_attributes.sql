-- See ../migration. The statements must be repeatable, and MySQL has no ADD COLUMN IF NOT EXISTS.

SET @ddl = (SELECT IF(COUNT(*) > 0, 'DO 0',
    'ALTER TABLE guest_token ADD attributes LONGTEXT')
  FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'guest_token' AND column_name = 'attributes');
PREPARE ddl FROM @ddl;
EXECUTE ddl;
DEALLOCATE PREPARE ddl;
