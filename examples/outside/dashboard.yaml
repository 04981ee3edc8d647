# Joins the flights in the warehouse with the airports in the external database. Requires examples/flights.
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata:
  name: cities
  namespace: default
spec:
  warehouseRef: { name: local }
  title: Flights by city
  namespace: default
  queries:
    - name: by-city
      sql: |
        SELECT a.city, count(*) AS flights, avg(f.delay) AS mean_delay
        FROM flights f
        JOIN crm.public.airports a ON a.code = f.origin
        GROUP BY 1
        ORDER BY 2 DESC
  charts:
    - name: cities
      title: Flights by city of departure
      type: Bar
      query: by-city
      encoding: { x: city, "y": [flights] }
