"""Reads the tables named by the arguments with PyIceberg, and prints their rows and kinds of commit as JSON."""

import json
import os
import sys

from pyiceberg.catalog import load_catalog


def kinds(table, summary):
    if summary.operation.value == "replace":
        yield "compaction"
        return
    if int(summary["added-delete-files"] or 0) > 0:
        yield "deletion vectors" if table.format_version == 3 else "position deletes"
    if int(summary["deleted-data-files"] or 0) > 0 and int(summary["added-data-files"] or 0) > 0:
        yield "rewrite"


catalog = load_catalog("weir", type="rest", uri=os.environ["WEIR_URL"] + "/iceberg", token=os.environ["WEIR_TOKEN"])
rows = {}
commits = set()
for name in sys.argv[1:]:
    table = catalog.load_table(name)
    rows[name] = ["|".join(str(value) for value in row.values()) for row in table.scan().to_arrow().to_pylist()]
    commits.update(kind for snapshot in table.snapshots() for kind in kinds(table, snapshot.summary))
print(json.dumps({"rows": rows, "commits": sorted(commits)}))
