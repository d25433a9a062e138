"""Sends heartbeats to a server's RPC port with any certificate and token, and prints "accepted" or the error.

The agent's details come from the file NODE.json, which holds the response of /v1/catalog/node/NODE.
"""

import argparse
import json
import socket
import ssl
import time
from pathlib import Path

TLS, SINGLE_CALLS = b"\x03", b"\x00"


def pack(value):
    """Encodes the few msgpack types that a heartbeat needs."""
    if isinstance(value, dict):
        return bytes([0x80 + len(value)]) + b"".join(pack(key) + pack(each) for key, each in value.items())
    if isinstance(value, str):
        return b"\xda" + len(value).to_bytes(2, "big") + value.encode()
    if isinstance(value, bool):
        return b"\xc3" if value else b"\xc2"
    return bytes([value])


def unpack(stream):
    """Reads one msgpack value. Strings are decoded, and numbers are only skipped."""

    def read(count):
        data = stream.read(count)
        if len(data) < count:
            raise EOFError
        return data

    def size(small, large):
        return kind & (0x1F if small == 0xA0 else 0x0F) if kind < 0xC0 else int.from_bytes(read(large[kind]), "big")

    kind = read(1)[0]
    if 0x80 <= kind < 0x90 or kind == 0xDE:
        return {unpack(stream): unpack(stream) for _ in range(size(0x80, {0xDE: 2}))}
    if 0x90 <= kind < 0xA0 or kind == 0xDC:
        return [unpack(stream) for _ in range(size(0x90, {0xDC: 2}))]
    if 0xA0 <= kind < 0xC0 or kind in (0xC4, 0xD9, 0xDA):
        return read(size(0xA0, {0xC4: 1, 0xD9: 1, 0xDA: 2})).decode(errors="replace")
    return read(1 << (kind & 3)) if 0xCC <= kind <= 0xD3 else None


def connect(server, certificate):
    context = ssl.create_default_context(cafile="ca.pem")
    context.load_cert_chain(certificate)
    plain = socket.create_connection((server, 8300), timeout=60)
    plain.sendall(TLS)
    connection = context.wrap_socket(plain, server_hostname="server.dc1.consul")
    connection.sendall(SINGLE_CALLS)
    return connection


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server")
    parser.add_argument("node")
    parser.add_argument("certificate", help="a file with a certificate and its key")
    parser.add_argument("--token", default="")
    parser.add_argument("--leave", action="store_true")
    parser.add_argument("--repeat", action="store_true", help="until the server closes the connection")
    arguments = parser.parse_args()
    node = json.loads(Path(arguments.node + ".json").read_text())["Node"]
    request = pack({"ServiceMethod": "Praetor.Heartbeat", "Seq": 1}) + pack(
        {
            "Datacenter": "dc1",
            "Agent": {"Name": node["Node"], "ID": node["ID"], "Address": node["Address"]},
            "Leaving": arguments.leave,
            "Token": arguments.token,
        }
    )
    connection = connect(arguments.server, arguments.certificate)
    responses = connection.makefile("rb")
    try:
        while True:
            connection.sendall(request)
            header, _ = unpack(responses), unpack(responses)
            print(header["Error"] or "accepted", flush=True)
            if not arguments.repeat:
                break
            time.sleep(0.5)
    except (EOFError, ConnectionError, ssl.SSLError):
        print("closed by the server")


main()
