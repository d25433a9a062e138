"""The agent's address and helpers shared by the examples."""

import contextlib
import http.server
import os
import threading
import time

ADDRESS = os.environ["CONSUL_HTTP_ADDR"]


class Named(http.server.BaseHTTPRequestHandler):
    """Responds with the server's name after the configured delay."""

    def do_GET(self):
        time.sleep(self.server.seconds if self.path != "/health" else 0)
        body = self.server.name.encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *arguments):
        pass


@contextlib.contextmanager
def server(name, seconds=0.0):
    """Runs an HTTP server on a free port of 127.0.0.1 and yields the port."""
    httpd = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Named)
    httpd.name = name
    httpd.seconds = seconds
    threading.Thread(target=httpd.serve_forever, daemon=True).start()
    try:
        yield httpd.server_address[1]
    finally:
        httpd.shutdown()
        httpd.server_close()


def definition(service, identifier, port):
    """Returns the `agent/service/register` body for a service with an HTTP check."""
    return {
        "Name": service,
        "ID": identifier,
        "Address": "127.0.0.1",
        "Port": port,
        "Tags": ["tutorial", identifier],
        "Meta": {"language": "python"},
        "Check": {"HTTP": f"http://127.0.0.1:{port}/health", "Interval": "1s", "Timeout": "1s"},
    }


def eventually(condition, seconds=30):
    """Polls the condition until it returns a truthy value, and returns that value."""
    deadline = time.monotonic() + seconds
    while True:
        value = condition()
        if value:
            return value
        assert time.monotonic() < deadline, f"not within {seconds} s: {condition}"
        time.sleep(0.05)
