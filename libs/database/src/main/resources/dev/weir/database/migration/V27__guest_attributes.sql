-- attributes: one line for each attribute, with its name and its values separated by tabs.
ALTER TABLE guest_token ADD COLUMN attributes ${text};
