-- See ../migration.

UPDATE content SET declared = 0
  WHERE declared = 1 AND owner NOT LIKE 'team/%'
    AND (owner <> 'admin' OR COALESCE(authors, owner) <> 'admin');

UPDATE content SET declared = 0
  WHERE declared = 1 AND owner = 'admin' AND 'admin' <> (
    SELECT v.saved_by FROM content_version v
      WHERE v.tenant = content.tenant AND v.kind = content.kind AND v.slug = content.slug
        AND v.version > (
          SELECT COALESCE(MAX(u.version), 0) FROM content_version u
            WHERE u.tenant = content.tenant AND u.kind = content.kind AND u.slug = content.slug
              AND u.resource NOT LIKE '%"weir.dev/managed-by"%')
      ORDER BY v.version LIMIT 1);
