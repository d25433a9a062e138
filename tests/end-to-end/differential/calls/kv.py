"""Calls for keys, locks and sessions."""

import base64
from urllib.parse import quote

from .base import (
    KEYS,
    PREFIXES,
    Call,
    Choices,
)


class KvCalls(Choices):
    def kv(self):
        path = "/v1/kv/" + quote(self.choice(KEYS))
        if self.chance(0.1):
            return Call("kv", "DELETE", f"/v1/kv/{self.choice(PREFIXES)}?recurse")
        if self.chance(0.25):
            return Call("kv", "DELETE", path + self.pick("", f"?cas={self.index(path)}"))
        return Call(
            "kv", "PUT", path + self.pick("", "", "?flags=42", f"?cas={self.index(path)}"), self.pick("", "1", "2")
        )

    def lock(self):
        key, action = self.pick("lock/x", "lock/y", "app/a"), self.pick("acquire", "acquire", "release")
        return Call(
            "kv-lock",
            "PUT",
            f"/v1/kv/{key}?{action}={self.old('s')}{self.pick('', '&flags=7')}",
            self.pick("", "1"),
        )

    def kv_operation(self):
        verb = self.choice(
            "set set set cas lock unlock get get-or-empty get-tree "
            "check-index check-session check-not-exists delete delete-tree delete-cas".split()
        )
        operation = {"Verb": verb, "Key": self.choice(PREFIXES if "tree" in verb else KEYS)}
        if verb in ("set", "cas", "lock", "unlock"):
            operation.update(
                self.some(0.7, Value=base64.b64encode(self.pick(b"", b"1", b"2")).decode()), **self.some(Flags=42)
            )
        if "cas" in verb or "index" in verb:
            operation["Index"] = self.index("/v1/kv/" + quote(operation["Key"]))
        if "lock" in verb or "session" in verb:
            operation["Session"] = self.old("s")
        return {"KV": operation}

    def kv_txn(self):
        return Call("txn-kv", "PUT", "/v1/txn", [self.kv_operation() for _ in range(self.randint(1, 3))])

    def session(self):
        if self.chance(0.35):
            verb = self.pick("destroy", "destroy", "renew")
            return Call("session/" + verb, "PUT", f"/v1/session/{verb}/{self.old('s')}")
        body = {
            "LockDelay": "0s",
            **self.some(0.5, Name=self.pick("job", "leader"), TTL="1h", Behavior=self.pick("delete", "release")),
        }
        if self.profile != "kv" and self.chance(0.8):
            check = self.check_id()
            body.update(
                self.pick(
                    {"NodeChecks": []},
                    {"Checks": []},
                    {"Checks": [check]},
                    {"NodeChecks": [check]},
                    {"NodeChecks": [], "ServiceChecks": [{"ID": check}]},
                ),
                Node=self.node(),
            )
        return Call("session/create", "PUT", "/v1/session/create", body, bind=self.new("s"))

    def read_kv(self):
        if self.chance(0.4):
            return self.get("kv", quote(self.choice(KEYS)), "raw", "stale")
        return self.get(
            "kv",
            self.choice(PREFIXES),
            "consistent",
            always=self.pick("recurse", "recurse", "keys", "keys&separator=/"),
        )

    def read_session(self):
        return self.pick(
            self.get("session/list"),
            self.get("session/node", self.pick(self.node(), "client")),
            self.get("session/info", self.old("s")),
        )
