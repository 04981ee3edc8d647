-- Schemas 21 to 27 declared every object whose managed-by annotation an earlier release stored, although any user could write it.
-- Appliers run as the built-in administrator or as a team. They declare the objects that they adopted from users again.
-- Where uid is NULL, the annotation is only in the stored JSON, and DeclarationMigration checks it.
UPDATE content SET declared = 0
  WHERE declared = 1 AND owner NOT LIKE 'team/%'
    AND (owner <> 'admin' OR COALESCE(authors, owner) <> 'admin');
