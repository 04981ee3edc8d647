CREATE TABLE ${namespace}.stores AS
SELECT store_id, city, country, region
FROM (VALUES
  (1, 'Denver', 'United States', 'Americas'), (2, 'Munich', 'Germany', 'Europe'),
  (3, 'Seattle', 'United States', 'Americas'), (4, 'Tokyo', 'Japan', 'Asia Pacific'),
  (5, 'Vancouver', 'Canada', 'Americas'), (6, 'Lyon', 'France', 'Europe'),
  (7, 'Sydney', 'Australia', 'Asia Pacific'), (8, 'Edinburgh', 'United Kingdom', 'Europe'),
  (9, 'Oslo', 'Norway', 'Europe'), (10, 'Curitiba', 'Brazil', 'Americas'),
  (11, 'Pune', 'India', 'Asia Pacific'), (12, 'Santiago', 'Chile', 'Americas')
) AS rows(store_id, city, country, region)
