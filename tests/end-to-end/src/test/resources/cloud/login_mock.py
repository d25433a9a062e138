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

ASSUMED = """<AssumeRoleResponse><AssumeRoleResult><Credentials>
<AccessKeyId>ASSUMED</AccessKeyId><SecretAccessKey>hush</SecretAccessKey>
<SessionToken>{}</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
</Credentials></AssumeRoleResult></AssumeRoleResponse>"""

DENIED = "<ErrorResponse><Error><Code>AccessDenied</Code><Message>hush</Message></Error></ErrorResponse>"


class Handler(BaseHTTPRequestHandler):
    def do_PUT(self):
        self.respond("metadata-token")

    def do_GET(self):
        self.respond(json.dumps(CREDENTIALS) if self.path.endswith("/security-credentials/web") else "web")

    def do_POST(self):
        form = self.rfile.read(int(self.headers["Content-Length"]))
        if b"Action=GetRole&RoleName=web&" in form:
            self.respond(ROLE)
            return
        if b"RoleArn=denied" in form:
            self.respond(DENIED, 403)
            return
        key, _, region = self.headers["Authorization"].split("Credential=")[1].split("/")[:3]
        if b"Action=AssumeRole&" in form:
            self.respond(ASSUMED.format(f"by-{key}-in-{region}"))
            return
        Path("signer").write_text(f"{key} {region} {self.headers['X-Amz-Security-Token']}")
        self.respond(CALLER)

    def respond(self, body, status=200):
        self.send_response(status)
        self.send_header("Content-Type", "text/xml")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
