-- uid: the resource's metadata.uid. declared: 1 if a file, Git or kubectl manages the object.
-- refs: a JSON object with the uid of each object that the resource names, by 'kind/name'.
-- These values come from the stored JSON, so IdentityMigration fills them in where uid is NULL.
ALTER TABLE content ADD COLUMN uid VARCHAR(36);
ALTER TABLE content ADD COLUMN declared INTEGER;
ALTER TABLE content ADD COLUMN refs VARCHAR;
CREATE INDEX content_by_uid ON content (uid);

-- NULL for a saved query.
ALTER TABLE trash ADD COLUMN content_uid VARCHAR(36);
