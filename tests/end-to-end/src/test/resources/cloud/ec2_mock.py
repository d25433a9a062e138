"""A mock of STS and EC2 on loopback. EC2 lists the addresses in the file "instances", or denies access without it."""

import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs

ROLE = """<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
<AccessKeyId>ROLEKEY</AccessKeyId><SecretAccessKey>role-secret</SecretAccessKey>
<SessionToken>role-session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>"""

DENIED = """<Response><Errors><Error>
<Code>UnauthorizedOperation</Code><Message>role-session is not authorized</Message>
</Error></Errors></Response>"""

INSTANCES = """<DescribeInstancesResponse><reservationSet><item>
<instancesSet>{}</instancesSet>
</item></reservationSet></DescribeInstancesResponse>"""


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.respond(200, "")

    def do_POST(self):
        form = parse_qs(self.rfile.read(int(self.headers["Content-Length"])).decode())
        instances = Path("instances")
        if form.get("WebIdentityToken") == ["web-identity"]:
            self.respond(200, ROLE)
        elif self.headers["X-Amz-Security-Token"] == "role-session" and instances.exists():
            items = (f"<item><privateIpAddress>{ip}</privateIpAddress></item>" for ip in instances.read_text().split())
            self.respond(200, INSTANCES.format("".join(items)))
        else:
            self.respond(403, DENIED)

    def respond(self, status, body):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
