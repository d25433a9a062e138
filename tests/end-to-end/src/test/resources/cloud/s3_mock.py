"""A mock of STS and S3 on loopback that prints each request. The first upload fails, and the listing has two pages."""

import base64
import hashlib
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

ROLE = """<AssumeRoleResponse><AssumeRoleResult><Credentials>
<AccessKeyId>ROLEKEY</AccessKeyId><SecretAccessKey>role-secret</SecretAccessKey>
<SessionToken>role-session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
</Credentials></AssumeRoleResult></AssumeRoleResponse>"""

PAGE = """<ListBucketResult>{}
<Contents><Key>consul-snapshot/consul-100000000000{}{}</Key></Contents>
</ListBucketResult>"""

MORE = "<IsTruncated>true</IsTruncated><NextContinuationToken>next</NextContinuationToken>"


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    # The end of the last upload's name, which identifies its cluster.
    suffix = ""

    def do_POST(self):
        print(self.body().decode(), flush=True)
        self.respond(200, ROLE)

    def do_PUT(self):
        print(self.headers, flush=True)
        Handler.suffix = self.path[-11:]
        upload = Path("uploaded.snap")
        status = 200 if upload.exists() else 503
        upload.write_bytes(self.body())
        digest = base64.b64encode(hashlib.md5(upload.read_bytes()).digest()).decode()
        self.respond(status if self.headers["Content-MD5"] == digest else 400, "")

    def do_CONNECT(self):
        print("tunnel", self.path, self.headers["Proxy-Authorization"], flush=True)
        self.respond(403 if self.headers["Proxy-Authorization"] else 407, "")

    def do_GET(self):
        if self.path == "/b/intact":
            self.respond(200, Path("uploaded.snap").read_bytes().decode("latin-1"))
            return
        more, number = ("", 2) if "continuation-token=next" in self.path else (MORE, 1)
        self.respond(200, PAGE.format(more, number, self.suffix))

    def do_DELETE(self):
        self.respond(204, "")

    def body(self):
        return self.rfile.read(int(self.headers["Content-Length"]))

    def respond(self, status, body):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("ETag", '"' + "0" * 32 + '"')
        self.send_header("Proxy-Authenticate", 'Basic realm="mock"')
        self.end_headers()
        self.wfile.write(body.encode("latin-1"))


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
