-- Schemas 21 to 27 declared every object whose managed-by annotation an earlier release stored, although any user could write it.
-- Appliers run as the built-in administrator or as a team. They declare the objects that they adopted from users again.
-- Where uid is NULL, the annotation is only in the stored JSON, and DeclarationMigration checks it.
UPDATE content SET declared = 0
  WHERE declared = 1 AND owner NOT LIKE 'team/%'
    AND (owner <> 'admin' OR COALESCE(authors, owner) <> 'admin');

-- An editor who changes no query does not become an author, so check who saved the first version with the present annotation.
-- The trash needs no correction: a user's restoration removes the annotation, and a resource restores only its own object.
UPDATE content SET declared = 0
  WHERE declared = 1 AND owner = 'admin' AND 'admin' <> (
    SELECT v.saved_by FROM content_version v
      WHERE v.tenant = content.tenant AND v.kind = content.kind AND v.slug = content.slug
        AND v.version > (
          SELECT COALESCE(MAX(u.version), 0) FROM content_version u
            WHERE u.tenant = content.tenant AND u.kind = content.kind AND u.slug = content.slug
              AND u.resource NOT LIKE '%"weir.dev/managed-by"%')
      ORDER BY v.version LIMIT 1);
