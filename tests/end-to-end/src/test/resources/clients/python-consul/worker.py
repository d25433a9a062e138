"""worker.py PORT TOKEN URL: registers one instance that sends heartbeats, and one whose URL the servers probe."""

import sys
import time

import consul
import requests

port, token, url = sys.argv[1:]
# The library sends no token with heartbeats, so set the header for the whole session.
client = consul.Consul(port=int(port))
client.http.session.headers["X-Consul-Token"] = token
pending = {"worker-ttl": consul.Check.ttl("20s"), "worker-http": consul.Check.http(url, "1s", "30s")}

while True:
    try:
        for name, check in list(pending.items()):
            if client.agent.service.register("worker", service_id=name, address="127.0.0.1", check=check):
                del pending[name]
        client.agent.check.ttl_pass("service:worker-ttl")
    except (consul.ConsulException, requests.RequestException) as error:
        print(repr(error), flush=True)
    time.sleep(1)
