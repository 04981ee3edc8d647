"""Answers "How heavy are the parcels of each hub?" through MCP, and then tries the write in argv[2].

Prints the rows, and the outcome of the write with each SQL tool. argv[1] is the client's negotiation mode.
"""

import asyncio
import json
import os
import sys
from typing import Any

import httpx2
from mcp import Client
from mcp.client.streamable_http import streamable_http_client


async def call(client: Client, tool: str, **arguments: Any) -> Any:
    result = await client.call_tool(tool, arguments)
    assert not result.is_error, result.content
    return result.structured_content


async def answer(client: Client) -> Any:
    hits = (await call(client, "search", text="parcels"))["hits"]
    table = next(hit["name"] for hit in hits if hit["kind"] == "table")
    columns = (await call(client, "describe_table", table=table))["columns"]
    weight = next(column["name"] for column in columns if column.get("description") == "Weight in grams")
    result = await call(client, "run_sql", sql=f"SELECT hub, sum({weight}) FROM {table} GROUP BY 1 ORDER BY 1")
    assert not result["truncated"], result
    return result["rows"]


async def main(mode: str, write: str) -> None:
    headers = {"Authorization": "Bearer " + os.environ["WEIR_TOKEN"]}
    async with httpx2.AsyncClient(headers=headers, timeout=120) as http:
        transport = streamable_http_client(os.environ["WEIR_MCP"], http_client=http)
        async with Client(transport, mode=mode) as client:
            print(json.dumps(await answer(client)))
            for tool in ("run_sql", "run_write_sql"):
                result = await client.call_tool(tool, {"sql": write})
                body: Any = result.structured_content
                print(tool, body["error"]["code"] if result.is_error else "OK")


asyncio.run(main(sys.argv[1], sys.argv[2]))
