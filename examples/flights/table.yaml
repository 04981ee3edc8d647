# Three million US domestic flights from January to June 2001, published by the Bureau of
# Transportation Statistics and distributed in the npm package vega-datasets (BSD-3-Clause).
# The file has no key, so the loader numbers its rows, which are in chronological order.
apiVersion: weir.dev/v1alpha1
kind: Table
metadata:
  name: flights
  namespace: default
spec:
  warehouseRef:
    name: local
  namespace: default
  description: One row for each flight that took place.
  columns:
    - name: id
      type: BIGINT
      nullable: false
      doc: Number of the flight, from 1, in order of time.
    - name: date
      type: TIMESTAMP
      doc: Departure, local time of the origin.
    - name: delay
      type: BIGINT
      doc: Minutes that the flight arrived late; negative when it was early.
    - name: distance
      type: BIGINT
      doc: Miles between origin and destination.
    - name: origin
      type: VARCHAR
      doc: IATA code of the airport of departure.
    - name: destination
      type: VARCHAR
      doc: IATA code of the airport of arrival.
  primaryKey: [id]
  load:
    - source: npm:vega-datasets@3.2.1/data/flights-3m.parquet
      format: Parquet
      rowNumberColumn: id
      sha256: dbeb920c90f59b6ccaff823dcc3d08f25a97fa1ce128d93f40be4e931f5900b0
