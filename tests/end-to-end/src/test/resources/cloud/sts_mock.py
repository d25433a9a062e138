"""A mock of STS on loopback that verifies Signature Version 4, and appends each caller to the file "callers"."""

import hashlib
import hmac
import re
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qsl

# A key is named after its role. Its secret is NAME-hush, and its session token, if it has one, is NAME-session.
AUTHORIZATION = re.compile(r"AWS4-HMAC-SHA256 Credential=(\w+)/(\S+), SignedHeaders=(\S+), Signature=(\w+)")
NAMESPACE = "https://sts.amazonaws.com/doc/2011-06-15/"

CALLER = """<Arn>arn:aws:sts::123456789012:assumed-role/{0}/session</Arn><UserId>{0}:session</UserId>
<Account>123456789012</Account>"""

CREDENTIALS = """<Credentials><AccessKeyId>{0}</AccessKeyId><SecretAccessKey>{0}-hush</SecretAccessKey>
<SessionToken>{0}-session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration></Credentials>"""

ERROR = "<ErrorResponse><Error><Code>SignatureDoesNotMatch</Code><Message>{}</Message></Error></ErrorResponse>"


def sha256(data):
    return hashlib.sha256(data).hexdigest()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.respond(200, "")

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        form = dict(parse_qsl(body.decode()))
        action = form["Action"]
        if form.get("WebIdentityToken") != "web-hush":
            key, scope, names, signature = AUTHORIZATION.fullmatch(self.headers["Authorization"]).groups()
            headers = "".join(f"{name}:{self.headers[name]}\n" for name in names.split(";"))
            canonical = "\n".join(["POST", self.path, "", headers, names, sha256(body)])
            text = "\n".join(["AWS4-HMAC-SHA256", self.headers["X-Amz-Date"], scope, sha256(canonical.encode())])
            digest = f"AWS4{key}-hush".encode()
            for part in [*scope.split("/"), text]:
                digest = hmac.digest(digest, part.encode(), "sha256")
            if digest.hex() != signature or not scope.endswith("/sts/aws4_request"):
                # Like STS, quotes the canonical request, which includes the session token.
                self.respond(403, ERROR.format(canonical))
                return
            with Path("callers").open("a") as callers:
                print(action, key, scope.split("/")[1], self.headers["Host"], file=callers)
        result = CREDENTIALS.format(form["RoleArn"].split("/")[-1]) if "RoleArn" in form else CALLER.format(key)
        self.respond(
            200, f'<{action}Response xmlns="{NAMESPACE}"><{action}Result>{result}</{action}Result></{action}Response>'
        )

    def respond(self, status, body):
        self.send_response(status)
        self.send_header("Content-Type", "text/xml")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
