apiVersion: weir.dev/v1alpha1
kind: Notebook
metadata:
  name: evening-delays
  namespace: default
spec:
  title: Why are evenings late?
  description: How morning delays propagate through the day.
  folder: Operations
  warehouseRef:
    name: local
  computeClusterRef:
    name: default
  namespace: default
  # Runs whenever the flights table changes, so that readers see current results.
  after: [flights]
  parameters:
    - { name: late_from, type: Number, default: "15" }
  cells:
    - name: intro
      type: Text
      text: |
        # Why are evenings late?

        The heat map of the *On-time performance* dashboard gets darker through the day. One in
        twelve flights is late at six in the morning, and one in three at nine in the evening.
        Do airports get more congested, or do morning delays propagate
        with the aircraft?
    - name: by-hour
      type: Query
      sql: |
        SELECT
          hour(date) AS departure_hour,
          count(*) AS flights,
          avg(CASE WHEN delay >= $late_from THEN 1.0 ELSE 0.0 END) AS late_share,
          median(delay) AS median_delay
        FROM flights
        WHERE hour(date) >= 5
        GROUP BY 1
        ORDER BY 1
    - name: by-hour-chart
      type: Chart
      chart:
        query: by-hour
        title: Late flights by hour of departure
        type: Bar
        encoding: { x: departure_hour, "y": [late_share] }
        format: { kind: Percent, decimals: 0 }
    - name: not-traffic
      type: Text
      text: |
        ## It is not the traffic

        If congestion were the cause, the late share would follow the number of flights. It does not:
        traffic is nearly level from seven in the morning to seven in the evening, yet the late share
        grows by about 1.5 percentage points an hour. The median flight is on time until six in
        the evening; the growth is in the tail of the distribution.
    - name: traffic-chart
      type: Chart
      chart:
        query: by-hour
        title: Flights by hour of departure
        type: Bar
        encoding: { x: departure_hour, "y": [flights] }
        format: { kind: Number, decimals: 0, compact: true }
    - name: bad-mornings
      type: Query
      sql: |
        WITH airport_days AS (
          SELECT
            origin,
            CAST(date AS DATE) AS day,
            avg(delay) FILTER (WHERE hour(date) BETWEEN 6 AND 9) AS morning_delay,
            avg(delay) FILTER (WHERE hour(date) BETWEEN 17 AND 20) AS evening_delay
          FROM flights
          GROUP BY 1, 2
          HAVING count(*) >= 200
        )
        SELECT
          CASE
            WHEN morning_delay < 0 THEN '1. early'
            WHEN morning_delay < 10 THEN '2. up to 10 min'
            WHEN morning_delay < 20 THEN '3. 10 to 20 min'
            ELSE '4. 20 min and more'
          END AS morning,
          count(*) AS airport_days,
          avg(morning_delay) AS morning_delay,
          avg(evening_delay) AS evening_delay
        FROM airport_days
        WHERE morning_delay IS NOT NULL AND evening_delay IS NOT NULL
        GROUP BY 1
        ORDER BY 1
    - name: bad-mornings-chart
      type: Chart
      chart:
        query: bad-mornings
        title: Evening delay after a good and a bad morning
        subtitle: the same airport on the same day, minutes
        type: Bar
        encoding: { x: morning, "y": [morning_delay, evening_delay] }
        format: { kind: Number, decimals: 1, unit: min }
    - name: verdict
      type: Text
      text: |
        ## The morning decides

        At the same airport on the same day, morning delays predict evening delays. The mean evening
        delay is 7 minutes after an early morning, and over 25 minutes after a morning that was 10
        to 20 minutes late. Only after the worst mornings does the schedule recover slightly.
        Punctual evenings depend on punctual first departures.
    - name: worst-days
      type: Query
      sql: |
        SELECT
          CAST(date AS DATE) AS day,
          count(*) AS flights,
          avg(CASE WHEN delay >= $late_from THEN 1.0 ELSE 0.0 END) AS late_share,
          sum(CASE WHEN delay > 0 THEN delay ELSE 0 END) AS minutes_lost
        FROM flights
        GROUP BY 1
        HAVING count(*) >= 1000
        ORDER BY late_share DESC
        LIMIT 10
    - name: worst-days-table
      type: Chart
      chart:
        query: worst-days
        title: The ten worst days
        type: Table
        columns:
          - { name: day, title: Day, format: { kind: Date } }
          - { name: flights, title: Flights, format: { kind: Number, decimals: 0 } }
          - { name: late_share, title: Late, format: { kind: Percent, decimals: 1 }, bar: true }
          - { name: minutes_lost, title: Minutes lost, format: { kind: Number, compact: true } }
