"""Runs SQL over Parquet files with a peer engine. Reads one JSON string per line and prints its timing or error as JSON.

Arguments: the engine, then TABLE=FILE for each table.
"""

import json
import resource
import sys
import time


def datafusion(tables):
    import datafusion

    context = datafusion.SessionContext()
    for name, file in tables:
        context.register_parquet(name, file)
    return lambda sql: sum(batch.num_rows for batch in context.sql(sql).collect())


def polars(tables):
    import polars

    context = polars.SQLContext({name: polars.scan_parquet(file) for name, file in tables})
    return lambda sql: context.execute(sql, eager=True).height


def clickhouse(tables):
    from chdb.session import Session

    session = Session()
    session.query("CREATE DATABASE IF NOT EXISTS bench")
    session.query("USE bench")
    for name, file in tables:
        session.query(f"CREATE VIEW {name} AS SELECT * FROM file('{file}', Parquet)")
    return lambda sql: session.query(sql, "Arrow").rows_read()


def cpu_seconds():
    used = resource.getrusage(resource.RUSAGE_SELF)
    return used.ru_utime + used.ru_stime


def main():
    run = globals()[sys.argv[1]]([table.split("=", 1) for table in sys.argv[2:]])
    print(json.dumps({"ready": True}), flush=True)
    for line in sys.stdin:
        cpu = cpu_seconds()
        start = time.perf_counter()
        try:
            run(json.loads(line))
            result = {"seconds": time.perf_counter() - start, "cpu": cpu_seconds() - cpu}
        except BaseException as error:  # some engines panic
            result = {"error": str(error)[:300]}
        print(json.dumps(result), flush=True)


main()
