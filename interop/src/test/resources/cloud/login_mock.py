"""A mock of STS, IAM and the instance metadata service on loopback. STS writes its last caller to the file "signer"."""

import json
import sys
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

CREDENTIALS = {
    "AccessKeyId": "INSTANCE",
    "SecretAccessKey": "hush",
    "Token": "instance-session",
    "Expiration": (datetime.now(UTC) + timedelta(hours=6)).strftime("%Y-%m-%dT%H:%M:%SZ"),
}

CALLER = """<GetCallerIdentityResponse><GetCallerIdentityResult>
<Arn>arn:aws:sts::123456789012:assumed-role/web/i-1</Arn><UserId>ROLEID:i-1</UserId><Account>123456789012</Account>
</GetCallerIdentityResult></GetCallerIdentityResponse>"""

ROLE = """<GetRoleResponse><GetRoleResult><Role>
<Arn>arn:aws:iam::123456789012:role/web</Arn><RoleId>ROLEID</RoleId><Path>/</Path>
</Role></GetRoleResult></GetRoleResponse>"""


class Handler(BaseHTTPRequestHandler):
    def do_PUT(self):
        self.respond("metadata-token")

    def do_GET(self):
        self.respond(json.dumps(CREDENTIALS) if self.path.endswith("/security-credentials/web") else "web")

    def do_POST(self):
        if b"Action=GetRole&RoleName=web&" in self.rfile.read(int(self.headers["Content-Length"])):
            self.respond(ROLE)
            return
        key, _, region = self.headers["Authorization"].split("Credential=")[1].split("/")[:3]
        Path("signer").write_text(f"{key} {region} {self.headers['X-Amz-Security-Token']}")
        self.respond(CALLER)

    def respond(self, body):
        self.send_response(200)
        self.send_header("Content-Type", "text/xml")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
