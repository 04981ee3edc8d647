-- Only dashboards keep their versions; V5 began with those of notebooks and reports, too.
DELETE FROM content_version WHERE kind <> 'dashboard';
