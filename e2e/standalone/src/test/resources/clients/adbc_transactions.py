"""Checks transactions and temporary tables through ADBC's DB-API, which turns autocommit off by default."""

import os

import pyarrow as pa
from adbc_driver_flightsql import DatabaseOptions, dbapi
from adbc_driver_manager import Error

COOKIES = {"adbc.flight.sql.rpc.with_cookie_middleware": "true"}


def connect(options=None, **arguments):
    token = {DatabaseOptions.AUTHORIZATION_HEADER.value: "Bearer " + os.environ["WEIR_TOKEN"]}
    return dbapi.connect(os.environ["WEIR_FLIGHT"], {**token, **(options or {})}, **arguments)


def run(connection, sql):
    with connection.cursor() as cursor:
        cursor.execute(sql)
        return [row[0] for row in cursor.fetchall()]


def fails(action, text):
    try:
        action()
    except Error as failure:
        assert text in str(failure), failure
        return
    raise AssertionError("expected " + text)


IDS = "SELECT id FROM ledger ORDER BY id"
with connect() as reader, connect(autocommit=True) as other:
    run(other, "CREATE TABLE ledger (id BIGINT PRIMARY KEY, n BIGINT)")

    # a cursor reuses its prepared statement in later transactions; a reader that never commits sees each commit
    with connect() as writer, writer.cursor() as cursor:
        for key, end in ((1, writer.commit), (2, writer.rollback), (3, writer.commit)):
            cursor.execute("INSERT INTO ledger VALUES (?, 0)", (key,))
            assert key in run(writer, IDS) and key not in run(reader, IDS)
            end()
        assert run(reader, IDS) == [1, 3]

        # bulk ingest takes part, although the driver does not send the transaction with it
        cursor.adbc_ingest("ledger", pa.table({"id": [4]}), mode="append")
        cursor.adbc_ingest("drafts", pa.table({"id": [1]}), mode="create")
        cursor.adbc_ingest("drafts", pa.table({"id": [2]}), mode="append")
        assert run(writer, "SELECT count(*) FROM drafts") == [2]
        writer.rollback()
        assert run(writer, IDS) == [1, 3]
        fails(lambda: run(writer, "SELECT * FROM drafts"), "TABLE_NOT_FOUND")

        # BEGIN makes reads repeatable before the first write
        run(writer, "BEGIN")
        assert run(writer, IDS) == [1, 3]
        run(other, "INSERT INTO ledger VALUES (5, 0)")
        assert run(writer, IDS) == [1, 3]
        run(writer, "COMMIT")

        # temporary tables outlive a transaction, and belong to one connection
        run(writer, "CREATE TEMP TABLE notes AS SELECT 7 AS id")
        cursor.adbc_ingest("scraps", pa.table({"id": [8]}), temporary=True)
        writer.commit()
        assert run(writer, "SELECT id FROM notes UNION ALL SELECT id FROM scraps ORDER BY 1") == [7, 8]
        fails(lambda: run(other, "SELECT * FROM notes"), "TABLE_NOT_FOUND")
        fails(lambda: run(other, "SELECT * FROM scraps"), "TABLE_NOT_FOUND")

        # closing without a commit rolls back
        run(writer, "DELETE FROM ledger")
    assert run(reader, IDS) == [1, 3, 5]

    # statements that cannot be part of a transaction run before the first write
    with connect() as admin:
        run(admin, "CREATE ROLE bookkeepers")
    run(other, "DROP ROLE bookkeepers")

    # a conflict fails the commit
    with connect() as writer:
        run(writer, "UPDATE ledger SET n = n + 1 WHERE id = 1")
        run(other, "UPDATE ledger SET n = n + 10 WHERE id = 1")
        fails(writer.commit, "COMMIT_CONFLICT")
    assert run(other, "SELECT n FROM ledger WHERE id = 1") == [10]

    # with autocommit on, BEGIN needs cookies
    fails(lambda: run(other, "BEGIN"), "with_cookie_middleware")
    with connect(COOKIES, autocommit=True) as writer:
        run(writer, "BEGIN")
        run(writer, "DELETE FROM ledger WHERE id = 5")
        assert run(reader, IDS) == [1, 3, 5]
        run(writer, "COMMIT")
    assert run(reader, IDS) == [1, 3]
    run(other, "DROP TABLE ledger")
print("all steps passed")
