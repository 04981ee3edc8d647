"""Reads the tables named by the arguments with PyIceberg, and writes each to a Parquet file of its name."""

import os
import sys

import pyarrow.parquet
from pyiceberg.catalog import load_catalog
from pyiceberg.io.pyarrow import PyArrowFileIO

catalog = load_catalog("weir", type="rest", uri=os.environ["WEIR_URL"] + "/iceberg", token=os.environ["WEIR_TOKEN"])
for name in sys.argv[1:]:
    table = catalog.load_table(name)
    # The catalog names the store's address inside the cluster.
    table.io = PyArrowFileIO(
        {
            "s3.endpoint": os.environ["S3_URL"],
            "s3.region": "us-east-1",
            "s3.access-key-id": os.environ["S3_ACCESS_KEY"],
            "s3.secret-access-key": os.environ["S3_SECRET_KEY"],
        }
    )
    pyarrow.parquet.write_table(table.scan().to_arrow(), name + ".parquet")
