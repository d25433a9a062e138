"""Uses an agent through the client that openapi-python-client has generated from openapi.json."""

import base64
import importlib
import io
import json
import os
import pathlib

from praetor_api import Client, models
from praetor_api.api.agent import put_agent_service_register
from praetor_api.api.catalog import get_catalog_service_by_service
from praetor_api.api.kv import get_kv_by_key, put_kv_by_key
from praetor_api.api.snapshot import get_snapshot
from praetor_api.types import File

description = json.loads(pathlib.Path("openapi.json").read_text())
for item in description["paths"].values():
    for operation in item.values():
        package = operation["tags"][0].replace("-", "_")
        importlib.import_module(f"praetor_api.api.{package}.{operation['operationId']}")
generated = {name.lower() for name in models.__all__}
# A union such as ConfigEntry has no class of its own.
objects = {name.lower() for name, schema in description["components"]["schemas"].items() if "oneOf" not in schema}
assert objects <= generated, objects - generated
print("complete")

client = Client(base_url=os.environ["CONSUL_HTTP_ADDR"])
value = bytes(range(256))
assert put_kv_by_key.sync("interop/generated", client=client, body=File(io.BytesIO(value))) is True
# The Java generator's client lists every media type of the operation.
listing = client.with_headers({"Accept": "application/json, text/event-stream, text/plain"})
[entry] = get_kv_by_key.sync("interop/generated", client=listing)
assert (entry.key, base64.b64decode(entry.value)) == ("interop/generated", value), entry
print("key")

index = get_catalog_service_by_service.sync_detailed("generated", client=client).headers["X-Consul-Index"]
service = models.ServiceDefinitionInput(name="generated", port=8080, tags=["blue"])
assert put_agent_service_register.sync_detailed(client=client, body=service).status_code == 200
[instance] = get_catalog_service_by_service.sync("generated", client=client, index=int(index), wait="60s")
assert (instance.service_port, instance.service_tags) == (8080, ["blue"]), instance
print("service")

assert get_snapshot.sync(client=client).payload.read(2) == b"\x1f\x8b"
print("snapshot")
