-- allow_history: 1 if the guest may read earlier snapshots.
ALTER TABLE guest_token ADD COLUMN allow_history INTEGER DEFAULT 0 NOT NULL;
