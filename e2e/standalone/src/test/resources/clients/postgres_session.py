"""Uses Weir through psycopg, asyncpg, SQLAlchemy with pandas, ODBC, ADBC or Ibis. The argument selects the client."""

import asyncio
import os
import sys
from datetime import UTC, datetime
from decimal import Decimal

PORT = int(os.environ["PGPORT"])
TOKEN = os.environ["WEIR_TOKEN"]
COLUMNS = ["customer", "id", "line", "amount", "placed", "sizes"]
FIRST_ROW = ("Ada", 1, 1, Decimal("12.50"), datetime(2026, 3, 1, 9, tzinfo=UTC), [38, 40])


def expect(actual: object, expected: object) -> None:
    assert actual == expected, f"{actual!r} is not {expected!r}"


def use_psycopg() -> None:
    import psycopg
    from psycopg.types import TypeInfo

    with psycopg.connect(host="127.0.0.1", port=PORT, dbname="weir", user="token", password=TOKEN) as connection:
        for binary in (False, True):
            cursor = connection.execute("SELECT * FROM shop.orders WHERE customer = %s", ["Ada"], binary=binary)
            expect(cursor.fetchone(), FIRST_ROW)
        # This cursor writes its parameters into the statement, as psycopg2 does.
        values = (b"\xde\xad\x00\\x", [1, None], Decimal("0.00001"))
        expect(psycopg.ClientCursor(connection).execute("SELECT %s, %s, %s::numeric", values).fetchone(), values)
        info = TypeInfo.fetch(connection, "numeric")
        expect(info and (info.oid, info.array_oid), (1700, 1231))
        names = connection.execute("SELECT relname FROM pg_class WHERE relname = ANY(%s)", [["orders", "missing"]])
        expect(names.fetchall(), [("orders",)])

        connection.execute("CREATE TABLE shop.drafts (id BIGINT PRIMARY KEY, note TEXT)")
        with connection.cursor().copy("COPY shop.drafts FROM STDIN") as copy:
            copy.write_row((1, "tab\there"))
        expect(connection.execute("SELECT note FROM shop.drafts").fetchall(), [("tab\there",)])
        lookup = "SELECT to_regclass('shop.drafts')::text"
        expect(connection.execute(lookup).fetchone(), ("shop.drafts",))
        connection.rollback()
        expect(connection.execute(lookup).fetchone(), (None,))


async def use_asyncpg() -> None:
    import asyncpg

    connection = await asyncpg.connect(host="127.0.0.1", port=PORT, database="weir", user="token", password=TOKEN)
    try:
        # The array column makes asyncpg look up its type in the catalog.
        expect(tuple(await connection.fetchrow("SELECT * FROM shop.orders WHERE id = $1", 1)), FIRST_ROW)
        # SQLAlchemy casts the parameters of asyncpg in this way.
        values = (0.1234567890123456, Decimal("123456789.123456789012"))
        expect(tuple(await connection.fetchrow("SELECT $1::FLOAT, $2::NUMERIC", *values)), values)
        async with connection.transaction():
            rows = connection.cursor("SELECT id FROM shop.orders ORDER BY id", prefetch=1)
            expect([row["id"] async for row in rows], [1, 2])
    finally:
        await connection.close()


def use_sqlalchemy() -> None:
    import pandas
    import sqlalchemy

    engine = sqlalchemy.create_engine(f"postgresql+psycopg://token:{TOKEN}@127.0.0.1:{PORT}/weir")
    inspector = sqlalchemy.inspect(engine)
    expect(inspector.default_schema_name, "default")
    assert "shop" in inspector.get_schema_names()
    expect(inspector.get_table_names("shop"), ["orders"])
    expect(inspector.get_view_names("shop"), ["totals"])
    assert "GROUP BY" in inspector.get_view_definition("totals", "shop")

    orders = sqlalchemy.Table("orders", sqlalchemy.MetaData(), schema="shop", autoload_with=engine)
    expect(orders.columns.keys(), COLUMNS)
    expect([str(column.type) for column in orders.columns], ["TEXT", "BIGINT", "INTEGER", "NUMERIC(12, 2)", "TIMESTAMP", "ARRAY"])
    expect(orders.primary_key.columns.keys(), ["id", "line"])
    expect((orders.comment, orders.c.amount.comment), ("Order lines", "In euros"))
    expect((orders.c.customer.nullable, orders.c.amount.nullable), (False, True))

    expect(pandas.read_sql_table("orders", engine, schema="shop")["amount"].sum(), 111.5)
    frame = pandas.DataFrame({"city": ["Oslo", "Zürich"], "visits": [3, 4]})
    for _ in range(2):
        frame.to_sql("visits", engine, schema="shop", if_exists="replace")
    stored = pandas.read_sql("SELECT city, visits FROM shop.visits ORDER BY visits", engine)
    expect(stored.to_dict("list"), frame.to_dict("list"))
    with engine.begin() as connection:
        connection.exec_driver_sql("DROP TABLE shop.visits")
    use_orm()
    use_sequences()


def use_sequences() -> None:
    import sqlalchemy as sa

    engine = sa.create_engine(f"postgresql+psycopg://token:{TOKEN}@127.0.0.1:{PORT}/postgres")
    metadata = sa.MetaData()
    numbers = sa.Sequence("cart_numbers", start=10)
    carts = sa.Table("carts", metadata, sa.Column("id", sa.Integer, numbers, primary_key=True), sa.Column("n", sa.Integer))
    for _ in range(2):
        metadata.create_all(engine)
    assert "cart_numbers" in sa.inspect(engine).get_sequence_names()
    with engine.begin() as connection:
        expect(connection.scalar(numbers), 10)
        insert = carts.insert().returning(carts.c.id, carts.c.n, sort_by_parameter_order=True)
        expect([tuple(row) for row in connection.execute(insert, [{"n": 2}, {"n": 1}])], [(11, 2), (12, 1)])
        connection.execute(carts.insert(), [{"n": 3}, {"n": 4}])
        expect(connection.scalar(sa.func.max(carts.c.id)), 14)
        connection.exec_driver_sql("ALTER TABLE carts ALTER id SET DEFAULT nextval('cart_numbers')")
        with connection.connection.cursor().copy("COPY carts (n) FROM STDIN") as copy:
            copy.write("5\n6\n")
        expect(connection.scalar(sa.func.max(carts.c.id)), 16)
    metadata.drop_all(engine)
    assert not sa.inspect(engine).has_sequence("cart_numbers")


def use_orm() -> None:
    import sqlalchemy
    from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column

    class Base(DeclarativeBase):
        metadata = sqlalchemy.MetaData(schema="shop")

    class Store(Base):
        __tablename__ = "stores"
        id: Mapped[int] = mapped_column(primary_key=True)
        city: Mapped[str] = mapped_column(unique=True)
        floors: Mapped[int] = mapped_column(server_default="2")
        parent: Mapped[int | None] = mapped_column(sqlalchemy.ForeignKey("stores.id"))

    engine = sqlalchemy.create_engine(f"postgresql+psycopg://token:{TOKEN}@127.0.0.1:{PORT}/postgres")
    Base.metadata.create_all(engine)
    with Session(engine) as session:
        stores = [Store(city="Oslo"), Store(city="Bern")]
        session.add_all(stores)
        session.commit()
        expect([(store.id, store.city, store.floors) for store in stores], [(1, "Oslo", 2), (2, "Bern", 2)])
        session.add(Store(city="Oslo"))
        try:
            session.commit()
            raise AssertionError("the duplicate was accepted")
        except sqlalchemy.exc.IntegrityError as failure:
            expect(failure.orig.sqlstate, "23505")
    Base.metadata.drop_all(engine)


def use_odbc() -> None:
    import pyodbc

    address = f"Driver={{PostgreSQL Unicode}};Server=127.0.0.1;Port={PORT};Database=weir;Uid=token;Pwd={TOKEN}"
    cursor = pyodbc.connect(address).cursor()
    tables = [(row.table_name, row.table_type) for row in cursor.tables(schema="shop")]
    expect(tables, [("orders", "TABLE"), ("totals", "VIEW")])
    columns = list(cursor.columns(table="orders", schema="shop"))
    expect([row.column_name for row in columns], COLUMNS)
    expect((columns[3].type_name, columns[3].column_size, columns[3].decimal_digits), ("numeric", 12, 2))
    expect([row.column_name for row in cursor.primaryKeys("orders", schema="shop")], ["id", "line"])
    expect([row.column_name for row in cursor.statistics("orders", schema="shop")], ["id", "line"])
    expect(list(cursor.foreignKeys(foreignTable="orders", foreignSchema="shop")), [])
    rows = cursor.execute("SELECT customer, amount FROM shop.orders WHERE id = ?", 1)
    expect([tuple(row) for row in rows], [("Ada", Decimal("12.50"))])


def use_adbc() -> None:
    import pyarrow
    from adbc_driver_postgresql import dbapi

    with dbapi.connect(f"postgresql://token:{TOKEN}@127.0.0.1:{PORT}/postgres") as connection, connection.cursor() as cursor:
        catalogs = connection.adbc_get_objects(catalog_filter="postgres", db_schema_filter="shop").read_all().to_pylist()
        tables = {table["table_name"]: table for table in catalogs[0]["catalog_db_schemas"][0]["db_schema_tables"]}
        expect({name: table["table_type"] for name, table in tables.items()}, {"orders": "table", "totals": "view"})
        expect(sorted(column["column_name"] for column in tables["orders"]["table_columns"]), sorted(COLUMNS))
        expect(sorted(tables["orders"]["table_constraints"][0]["constraint_column_names"]), ["id", "line"])
        expect(connection.adbc_get_table_schema("orders", db_schema_filter="shop").names, COLUMNS)

        # The driver returns numeric values as strings.
        first = (*FIRST_ROW[:3], "12.50", *FIRST_ROW[4:])
        cursor.execute("SELECT * FROM shop.orders ORDER BY id")
        expect(cursor.fetchall()[0], first)
        cursor.execute("SELECT * FROM shop.orders WHERE id = $1", [1])
        expect(cursor.fetchall(), [first])

        visits = pyarrow.table({"city": ["Oslo", None], "share": [0.25, 0.75], "seen": [FIRST_ROW[4], None], "days": [[1, 2], []]})
        for mode in ("create", "replace", "append", "create_append"):
            cursor.adbc_ingest("visits", visits, mode=mode, db_schema_name="shop")
        cursor.adbc_ingest("recent", visits, temporary=True)
        connection.commit()
        cursor.execute("SELECT city, share, seen, days FROM shop.visits UNION ALL SELECT city, share, seen, days FROM recent ORDER BY 2")
        expect(cursor.fetch_arrow_table().to_pylist(), [row for row in visits.to_pylist() for _ in range(4)])
        cursor.execute("DROP TABLE shop.visits, recent")
        connection.commit()


def use_ibis() -> None:
    import ibis

    connection = ibis.postgres.connect(host="127.0.0.1", port=PORT, database="postgres", user="token", password=TOKEN)
    expect(connection.list_tables(database="shop"), ["orders", "totals"])
    orders = connection.table("orders", database="shop")
    expect(list(orders.columns), COLUMNS)
    expect(tuple(orders.filter(orders.id == 1).to_pyarrow().to_pylist()[0].values()), FIRST_ROW)
    expect([batch.num_rows for batch in orders.to_pyarrow_batches(chunk_size=1)], [1, 1])
    expect(orders.amount.sum().execute(), Decimal("111.50"))

    visits = connection.create_table("visits", ibis.memtable({"id": [1, 1, 2], "city": ["Oslo", "Bern", "Rome"]}), database="shop")
    joined = visits.join(orders, "id").group_by("customer").agg(cities=ibis._.count()).order_by("customer")
    expect(joined.execute().to_dict("list"), {"customer": ["Ada", "Grace"], "cities": [2, 1]})
    connection.drop_table("visits", database="shop")


CLIENTS = {
    "psycopg": use_psycopg,
    "asyncpg": lambda: asyncio.run(use_asyncpg()),
    "sqlalchemy": use_sqlalchemy,
    "odbc": use_odbc,
    "adbc": use_adbc,
    "ibis": use_ibis,
}
CLIENTS[sys.argv[1]]()
print("all steps passed")
