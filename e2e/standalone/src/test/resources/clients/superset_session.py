"""Starts Apache Superset with its files in the given directory, connects it to Weir, and draws a chart of the flights."""

import json
import os
import subprocess
import sys
import threading
from pathlib import Path
from typing import Any

FOLDER = Path(sys.argv[1])
CHROMIUM = sys.argv[2]
DATABASE_URL = sys.argv[3]
SETTINGS = f"""
SECRET_KEY = {os.urandom(24).hex()!r}
SQLALCHEMY_DATABASE_URI = "sqlite:///{FOLDER}/superset.db?check_same_thread=false"
WTF_CSRF_ENABLED = False
TALISMAN_ENABLED = False
RATELIMIT_ENABLED = False
"""


def start_superset() -> Any:
    """Initializes Superset's own database and returns the application."""
    (FOLDER / "superset_config.py").write_text(SETTINGS)
    os.environ["SUPERSET_HOME"] = str(FOLDER)
    os.environ["SUPERSET_CONFIG_PATH"] = str(FOLDER / "superset_config.py")
    from flask_migrate import upgrade
    from superset.app import create_app

    app = create_app()
    with app.app_context():
        upgrade()
        app.appbuilder.add_permissions(update_perms=True)
        security = app.appbuilder.sm
        security.sync_role_definitions()
        security.add_user("admin", "Test", "Admin", "admin@example.com", security.find_role("Admin"), "admin")
    return app


def main() -> None:
    app = start_superset()
    client = app.test_client()
    client.post("/login/", data={"username": "admin", "password": "admin"})

    def call(method: str, path: str, body: object = None) -> Any:
        response = client.open("/api/v1" + path, method=method, json=body)
        assert response.status_code < 300, f"{path}: {response.status_code} {response.text}"
        return response.json

    connection = {"database_name": "Weir", "sqlalchemy_uri": DATABASE_URL}
    call("POST", "/database/test_connection/", connection)
    database = call("POST", "/database/", connection)["id"]
    assert "public" in call("GET", f"/database/{database}/schemas/")["result"]
    tables = call("GET", f"/database/{database}/tables/?q=(schema_name:public)")["result"]
    assert "flights" in [table["value"] for table in tables], tables
    described = call("GET", f"/database/{database}/table_metadata/?name=flights&schema=public")
    assert "origin" in [column["name"] for column in described["columns"]], described
    dataset = call("POST", "/dataset/", {"database": database, "schema": "public", "table_name": "flights"})["id"]

    source = {"id": dataset, "type": "table"}
    month = {"columnType": "BASE_AXIS", "sqlExpression": "date", "label": "date", "timeGrain": "P1M", "expressionType": "SQL"}
    query = {"columns": [month], "metrics": ["count"], "filters": [{"col": "origin", "op": "==", "val": "ORD"}]}
    rows = call("POST", "/chart/data", {"datasource": source, "queries": [query]})["result"][0]["data"]
    assert sum(row["count"] for row in rows) == 166341, rows
    february = {"col": "date", "op": "TEMPORAL_RANGE", "val": "2001-02-01 : 2001-03-01"}
    in_range = {**query, "filters": [{"col": "origin", "op": "==", "val": "ORD"}, february]}
    filtered = call("POST", "/chart/data", {"datasource": source, "queries": [in_range]})["result"][0]["data"]
    assert filtered == sorted(rows, key=lambda row: row["date"])[1:2], filtered

    form = {
        "viz_type": "word_cloud",
        "datasource": f"{dataset}__table",
        "series": "origin",
        "metric": "count",
        "sort_by_metric": True,
        "row_limit": 5,
        "size_from": 10,
        "size_to": 70,
    }
    chart = {"slice_name": "Airports", "viz_type": form["viz_type"], "datasource_id": dataset, "datasource_type": "table"}
    chart_id = call("POST", "/chart/", {**chart, "params": json.dumps(form)})["id"]
    page = render(app, f"/explore/?slice_id={chart_id}&standalone=1", client.get_cookie("session").value)
    assert ">ORD</text>" in page and ">ATL</text>" in page, page[-3000:]
    print("all steps passed")


def render(app: Any, path: str, session: str) -> str:
    """Returns the document that a signed-in browser shows. The chart is SVG, so the document contains its labels."""
    from werkzeug.serving import make_server

    def signed_in(environment: dict[str, Any], respond: Any) -> Any:
        return app({**environment, "HTTP_COOKIE": f"session={session}"}, respond)

    server = make_server("127.0.0.1", 0, signed_in, threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    options = [
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-background-networking",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
        f"--user-data-dir={FOLDER / 'browser'}",
        "--virtual-time-budget=30000",
        "--dump-dom",
    ]
    try:
        url = f"http://127.0.0.1:{server.port}{path}"
        return subprocess.run([CHROMIUM, *options, url], capture_output=True, text=True, check=True, timeout=300).stdout
    finally:
        server.shutdown()


main()
