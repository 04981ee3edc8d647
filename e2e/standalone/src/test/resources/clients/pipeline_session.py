"""Runs dlt, SQLMesh or Alembic with their default settings. The arguments are the tool and an empty directory."""

import os
import subprocess
import sys
from pathlib import Path

import psycopg

PORT = os.environ["PGPORT"]
TOKEN = os.environ["WEIR_TOKEN"]
URL = f"postgresql://token:{TOKEN}@127.0.0.1:{PORT}/postgres"


def execute(sql: str) -> object:
    with psycopg.connect(URL, autocommit=True) as connection:
        cursor = connection.execute(sql)
        return cursor.fetchall() if cursor.description else None


def expect(sql: str, expected: object) -> None:
    actual = execute(sql)
    assert actual == expected, f"{sql}: {actual!r} is not {expected!r}"


def run(tool: str, *arguments: str) -> None:
    # The environment has moved since its installation, so the scripts name a wrong interpreter.
    subprocess.run([sys.executable, Path(sys.executable).with_name(tool), *arguments], check=True)


def use_dlt() -> list[str]:
    import dlt

    pipeline = dlt.pipeline("cities", pipelines_dir=os.getcwd(), destination=dlt.destinations.postgres(URL), dataset_name="loaded")
    first = [{"id": 1, "name": "Oslo", "lines": ["a", "b"], "extra": {"k": 1}}, {"id": 2, "name": "Bern"}]
    second = [{"id": 2, "name": "Rome", "size": 2.5, "lines": ["c"]}]
    for rows in (first, second):
        pipeline.run(rows, table_name="cities", write_disposition="merge", primary_key="id", columns={"extra": {"data_type": "json"}})
    expect("SELECT id, name, size, extra FROM loaded.cities ORDER BY id", [(1, "Oslo", None, {"k": 1}), (2, "Rome", 2.5, None)])
    expect("SELECT value FROM loaded.cities__lines ORDER BY 1", [("a",), ("b",), ("c",)])
    return ["loaded", "loaded_staging"]


def use_sqlmesh() -> list[str]:
    Path("models").mkdir()
    Path("config.yaml").write_text(
        f"""
gateways:
  weir:
    connection: {{type: postgres, host: 127.0.0.1, port: {PORT}, user: token, password: "{TOKEN}", database: postgres}}
model_defaults: {{dialect: postgres}}
disable_anonymized_analytics: true
"""
    )
    for divisor, expected in ((2, 3), (3, 2)):
        Path("models/parts.sql").write_text(f"MODEL (name planned.parts, kind FULL); SELECT 7 / {divisor} AS part")
        run("sqlmesh", "plan", "--auto-apply", "--no-prompts")
        expect("SELECT part FROM planned.parts", [(expected,)])
    return ["planned", "sqlmesh__planned", "sqlmesh"]


MODELS = """
import sqlalchemy as sa
metadata = sa.MetaData()
sa.Table("teams", metadata, sa.Column("id", sa.Integer, primary_key=True), sa.Column("name", sa.Text, unique=True))
players = sa.Table("players", metadata, sa.Column("id", sa.Integer, primary_key=True),
                   sa.Column("team_id", sa.ForeignKey("teams.id"), index=True))
"""


def use_alembic() -> list[str]:
    execute("CREATE SCHEMA migrated")
    os.environ["PGOPTIONS"] = "-c search_path=migrated"
    run("alembic", "init", "migrations")
    for file, old, new in (
        (Path("alembic.ini"), "driver://user:pass@localhost/dbname", URL),
        (Path("migrations/env.py"), "target_metadata = None", "from models import metadata as target_metadata"),
    ):
        file.write_text(file.read_text().replace(old, new))
    for models in (MODELS, MODELS + 'players.append_column(sa.Column("goals", sa.Integer))'):
        Path("models.py").write_text(models)
        run("alembic", "revision", "--autogenerate")
        run("alembic", "upgrade", "head")
    # This command fails if the catalog differs from the models.
    run("alembic", "check")
    expect("INSERT INTO players (goals) VALUES (3) RETURNING id, goals", [(1, 3)])
    run("alembic", "downgrade", "base")
    expect("SELECT tablename FROM pg_tables WHERE schemaname = 'migrated'", [("alembic_version",)])
    return ["migrated"]


os.chdir(sys.argv[2])
os.environ["RUNTIME__DLTHUB_TELEMETRY"] = "false"
for schema in {"dlt": use_dlt, "sqlmesh": use_sqlmesh, "alembic": use_alembic}[sys.argv[1]]():
    execute(f"DROP SCHEMA {schema} CASCADE")
print("all steps passed")
