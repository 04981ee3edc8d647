-- Users and roles are referenced by id, which is the name and a short suffix. Stored names are valid ids.
ALTER TABLE content ALTER COLUMN owner SET DATA TYPE VARCHAR(280);
ALTER TABLE favourite ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE visit ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE job ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE notebook_run ALTER COLUMN owner SET DATA TYPE VARCHAR(280);
ALTER TABLE notebook_result ALTER COLUMN owner SET DATA TYPE VARCHAR(280);
ALTER TABLE notebook_edit ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE saved_query ALTER COLUMN owner SET DATA TYPE VARCHAR(280);
ALTER TABLE console_tab ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE guest_token ALTER COLUMN made_by SET DATA TYPE VARCHAR(280);
ALTER TABLE guest_token ALTER COLUMN role_name SET DATA TYPE VARCHAR(280);
ALTER TABLE notebook_comment ALTER COLUMN author SET DATA TYPE VARCHAR(280);
ALTER TABLE notebook_mention ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE derivation ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE table_reader ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE table_query ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE query_history ALTER COLUMN principal SET DATA TYPE VARCHAR(280);
ALTER TABLE query_usage ALTER COLUMN principal SET DATA TYPE VARCHAR(280);

-- authors: ids of the users who last changed what the object executes, one a line. It runs with the permissions that all of them have.
-- Existing objects ran as their owner, so the owner remains an author beside the user who saved them last.
ALTER TABLE content ADD COLUMN authors VARCHAR;
ALTER TABLE content ADD COLUMN authored_at BIGINT;
UPDATE content SET authored_at = updated_at, authors = COALESCE(
  (SELECT v.saved_by || CHR(10) FROM content_version v
    WHERE v.tenant = content.tenant AND v.kind = content.kind AND v.slug = content.slug
      AND v.version = content.version AND v.saved_by <> content.owner), '') || owner;

-- The permissions behind the stored text, OutputAccess as JSON. Without them it is shown to administrators only.
ALTER TABLE notebook_run ADD COLUMN failure_access VARCHAR;
ALTER TABLE report_run ADD COLUMN message_access VARCHAR;
