"""Sends calls to a cluster, and hides the IDs and addresses that differ between clusters."""

import contextlib
import http.client
import json
import re
import select
from typing import NamedTuple

import dns_client
from calls.base import Call, fixed_id

TOKENS = {"root": fixed_id("root"), "narrow": fixed_id("narrow")}
UUID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
NETWORK = re.compile(r"127\.0\.[12]\.")


class Response(NamedTuple):
    status: int | str
    body: object
    index: int | None = None
    filtered: bool = False


class Client:
    def __init__(self, hosts):
        self.hosts = hosts
        self.idle = {via: [] for via in hosts}
        self.ids = {}  # by variable
        self.variables = {}  # by ID

    def connect(self, via, timeout=120):
        return http.client.HTTPConnection(self.hosts[via], 8500, timeout=timeout)

    def do(self, method, path, body=None, via="server"):
        return self.begin(Call("", method, "/v1/" + path, body, via))()

    def begin(self, call):
        """Sends a call, and returns a function that waits for the response."""
        if call.method == "DNS":
            return lambda: self.lookup(call)
        idle = self.idle[call.via]
        connection = idle.pop(0) if idle else self.connect(call.via)
        self.send(connection, call)

        def finish():
            idle.append(connection)
            return self.receive(connection, call.bind)

        return finish

    def snapshot(self, method, snapshot=None, timeout=120):
        with contextlib.closing(self.connect("server", timeout)) as connection:
            connection.request(method, "/v1/snapshot", snapshot, {"X-Consul-Token": TOKENS["root"]})
            response = connection.getresponse()
            body = response.read()
        if response.status != 200:
            raise RuntimeError(f"{method} /v1/snapshot failed on {self.hosts['server']}: {body}")
        return body

    def lookup(self, call):
        code, sections = dns_client.lookup(self.hosts[call.via], *call.path.split())
        return Response(f"rcode{code}", json.loads(NETWORK.sub("127.0.0.", json.dumps(sections))))

    def expand(self, text):
        """Replaces the variables in a part of a call with this cluster's values."""

        def index(match):
            return (re.findall(r"'ModifyIndex': (\d+)", str(self.do("GET", match[1]).body)) or ["0"])[-1]

        text = re.sub(r'"?\$\{/v1/([^}]*)\}"?', index, text)
        return re.sub(r"\$([a-z_]+\d+)", lambda match: self.ids.get(match[1]) or fixed_id(match[1]), text)

    def send(self, connection, call):
        body = call.body
        if body is not None:
            body = self.expand(body if isinstance(body, str) else json.dumps(body)).encode()
        headers = {"X-Consul-Token": TOKENS.get(call.token) or self.expand(call.token)}
        with contextlib.suppress(OSError):  # receive() reports it
            connection.request(call.method, self.expand(call.path), body, headers)

    def receive(self, connection, bind=None):
        try:
            if not connection.sock:
                raise ConnectionError
            response = connection.getresponse()
            text = response.read().decode(errors="replace")
        except (OSError, http.client.HTTPException):
            connection.close()
            return Response(0, "no response")
        if bind and response.status == 200:
            created = json.loads(text)
            self.bind(bind, created.get("ID") or created["AccessorID"])
            self.bind("secret_" + bind, created.get("SecretID"))
        text = NETWORK.sub("127.0.0.", UUID.sub(lambda match: self.variables.get(match[0], match[0]), text))
        body = json.loads(text) if text and "json" in response.getheader("Content-Type", "") else text
        index = response.getheader("X-Consul-Index")
        filtered = response.getheader("X-Consul-Results-Filtered-By-ACLs")
        return Response(response.status, body, index and int(index), bool(filtered))

    def bind(self, variable, value):
        self.ids[variable] = value
        self.variables[value] = "$" + variable


class Watch:
    """A blocking query in a loop, as a client library runs it. It advances only inside poll()."""

    def __init__(self, client, call, response):
        self.client, self.call, self.response = client, call, response
        self.connection = client.connect(call.via)
        self.send()

    def send(self):
        # Consul keeps running an abandoned query, so a longer wait costs CPU time.
        query = ("&" if "?" in self.call.path else "?") + f"index={self.response.index or 0}&wait=30s"
        self.client.send(self.connection, self.call._replace(path=self.call.path + query))

    def poll(self, seconds):
        if select.select([self.connection.sock], [], [], seconds)[0]:
            self.response = self.client.receive(self.connection)
            self.send()
