"""Runs SQL over Parquet files with a peer engine. Reads one JSON string per line and prints its duration, row count and column sums, or its error, as JSON.

Arguments: the engine, then TABLE=FILE for each table. Each engine returns two functions: one runs a query, and one converts the result to columns.
ClickHouse stores its tables in the directory PEER_STORAGE, if that variable is set.
"""

import json
import numbers
import os
import sys
import time


def datafusion(tables):
    import datafusion
    import pyarrow

    context = datafusion.SessionContext()
    for name, file in tables:
        context.register_parquet(name, file)
    return lambda sql: context.sql(sql).collect(), lambda batches: arrow_columns(pyarrow.Table.from_batches(batches)) if batches else []


def polars(tables):
    import polars

    context = polars.SQLContext({name: polars.scan_parquet(file) for name, file in tables})
    return lambda sql: context.execute(sql, eager=True), lambda frame: [column.to_list() for column in frame.get_columns()]


def clickhouse(tables):
    import pyarrow
    from chdb.session import Session

    storage = os.environ.get("PEER_STORAGE")
    session = Session(storage)
    session.query("CREATE DATABASE IF NOT EXISTS bench")
    session.query("USE bench")
    if not storage:
        # Standard SQL semantics for outer joins and empty aggregates, which TPC-H relies on.
        session.query("SET join_use_nulls = 1, aggregate_functions_null_for_empty = 1")
        session.query("SET max_execution_time = 30")
    for name, file in tables:
        session.query(f"CREATE VIEW {name} AS SELECT * FROM file('{file}', Parquet)")
    return lambda sql: session.query(sql, "Arrow"), lambda result: arrow_columns(pyarrow.ipc.open_file(result.bytes()).read_all()) if result.bytes() else []


def arrow_columns(table) -> list[list]:
    return [column.to_pylist() for column in table.columns]


def main():
    run, to_columns = globals()[sys.argv[1]]([table.split("=", 1) for table in sys.argv[2:]])
    print(json.dumps({"ready": True}), flush=True)
    for line in sys.stdin:
        start = time.perf_counter_ns()
        try:
            output = run(json.loads(line))
            nanos = time.perf_counter_ns() - start
            columns = to_columns(output)
            sums = [sum(float(value) for value in column if isinstance(value, numbers.Number)) for column in columns]
            result = {"nanos": nanos, "rows": len(columns[0]) if columns else 0, "sums": sums}
        except BaseException as error:  # some engines panic
            result = {"error": str(error)[:300]}
        print(json.dumps(result), flush=True)


main()
