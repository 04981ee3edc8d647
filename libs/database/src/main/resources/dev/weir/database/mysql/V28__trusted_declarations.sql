-- See ../migration.

UPDATE content SET declared = 0
  WHERE declared = 1 AND owner NOT LIKE 'team/%'
    AND (owner <> 'admin' OR COALESCE(authors, owner) <> 'admin');
