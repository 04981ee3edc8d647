-- parameters: the types and values of the statement's named parameters, as a JSON list.
ALTER TABLE saved_query ADD COLUMN parameters ${text};
ALTER TABLE console_tab ADD COLUMN parameters ${text};
