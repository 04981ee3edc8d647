"""Calls every read-only tool on the flights example, with and without the handshake."""

import asyncio
import base64
import json
import os
from typing import Any

import httpx2
from jsonschema import Draft202012Validator
from mcp import Client
from mcp.client.streamable_http import streamable_http_client
from mcp.types import ImageContent, TextContent

BUSIEST = "SELECT origin, count(*) FROM flights GROUP BY 1 ORDER BY 2 DESC"


async def call(client: Client, tool: str, *, fails: bool = False, **arguments: Any) -> Any:
    result = await client.call_tool(tool, arguments)
    text = result.content[0]
    assert isinstance(text, TextContent)
    assert result.is_error == fails, text.text
    assert json.loads(text.text) == result.structured_content
    return result.structured_content


async def explore(client: Client) -> None:
    tools = (await client.list_tools()).tools
    assert len(tools) == 9, [tool.name for tool in tools]
    for tool in tools:
        Draft202012Validator.check_schema(tool.input_schema)
        assert tool.annotations and tool.annotations.read_only_hint, tool.name

    hits = (await call(client, "search", text="flihgts"))["hits"]
    assert ("table", "default.flights") in [(hit["kind"], hit["name"]) for hit in hits], hits
    table = await call(client, "describe_table", table="default.flights")
    assert "origin" in [column["name"] for column in table["columns"]], table
    lineage = await call(client, "get_lineage", table="flights")
    assert "on-time" in [consumer["slug"] for consumer in lineage["consumers"]], lineage
    missing = await call(client, "describe_model", fails=True, model="missing")
    assert missing["error"]["code"] == "RESOURCE_NOT_FOUND", missing


async def query(client: Client) -> None:
    busiest = await call(client, "run_sql", sql=BUSIEST, limit=1)
    assert busiest["rows"] == [["ORD", 166341]] and busiest["truncated"], busiest
    structured = {
        "table": "flights",
        "dimensions": [{"field": "origin"}],
        "measures": [{"aggregate": "Count", "name": "flights"}],
        "sort": [{"by": "flights", "descending": True}],
        "limit": 1,
    }
    same = await call(client, "run_structured_query", query=structured)
    assert same["rows"] == busiest["rows"] and not same["truncated"], same
    refused = await call(client, "run_sql", fails=True, sql="DELETE FROM flights WHERE false")
    assert refused["error"]["code"] == "PERMISSION_DENIED", refused


async def render(client: Client) -> None:
    resource = json.dumps(await call(client, "describe_dashboard", dashboard="on-time"))
    # A file manages the stored dashboard, so the assistant works on a copy.
    copy = resource.replace('"name": "on-time"', '"name": "on-time-copy"', 1)
    assert (await call(client, "validate_dashboard", resource=copy))["valid"]
    filters = [{"name": "origin", "values": ["ORD"]}]
    result = await client.call_tool("render_dashboard", {"resource": copy, "chart": "late-by-hour", "filters": filters})
    text, image = result.content[0], result.content[-1]
    assert isinstance(text, TextContent) and "Origin: ORD" in text.text, text
    assert isinstance(image, ImageContent) and image.mime_type == "image/png"
    assert base64.b64decode(image.data).startswith(b"\x89PNG")


async def main() -> None:
    headers = {"Authorization": "Bearer " + os.environ["WEIR_TOKEN"]}
    for mode, version in (("auto", "2026-07-28"), ("legacy", "2025-11-25")):
        async with httpx2.AsyncClient(headers=headers, timeout=300) as http:
            transport = streamable_http_client(os.environ["WEIR_URL"] + "/mcp", http_client=http)
            async with Client(transport, mode=mode) as client:
                assert client.protocol_version == version, client.protocol_version
                await explore(client)
                await query(client)
                await render(client)
    print("all steps passed")


asyncio.run(main())
