"""A minimal DNS client, which returns records as text."""

import socket
import struct

TYPES = {"A": 1, "CNAME": 5, "SOA": 6, "PTR": 12, "TXT": 16, "AAAA": 28, "SRV": 33, "OPT": 41, "ANY": 255}
HEADER = struct.pack(">6H", 1, 0x100, 1, 0, 0, 1)  # one question and one additional record
EDNS = struct.pack(">BHHIH", 0, TYPES["OPT"], 4096, 0, 0)


def lookup(host, name, kind):
    """Returns the response code, and the records of each section."""
    labels = b"".join(bytes([len(label)]) + label.encode() for label in name.split("."))
    query = HEADER + labels + struct.pack(">BHH", 0, TYPES[kind], 1)
    with socket.socket(type=socket.SOCK_DGRAM) as udp:
        udp.settimeout(60)
        udp.sendto(query + EDNS, (host, 8600))
        data = udp.recv(65535)
    sections, at = {}, len(query)
    for section, count in zip(["Answer", "Authority", "Additional"], struct.unpack(">3H", data[6:12]), strict=True):
        sections[section] = []
        for _ in range(count):
            record, at = read_record(data, at)
            sections[section].append(record)
    return data[3] & 15, sections


def read_name(data, at):
    if data[at] >= 0xC0:
        return read_name(data, int.from_bytes(data[at : at + 2], "big") & 0x3FFF)[0], at + 2
    if not data[at]:
        return "", at + 1
    rest, end = read_name(data, at + 1 + data[at])
    return data[at + 1 : at + 1 + data[at]].decode().lower() + "." + rest, end


def read_record(data, at):
    owner, at = read_name(data, at)
    number, _, ttl, size = struct.unpack(">HHIH", data[at : at + 10])
    kind, at = next(name for name in TYPES if TYPES[name] == number), at + 10
    value = data[at : at + size]
    if kind in ("A", "AAAA"):
        value = socket.inet_ntop(socket.AF_INET if kind == "A" else socket.AF_INET6, value)
    elif kind == "SRV":
        value = f"{struct.unpack('>3H', value[:6])} {read_name(data, at + 6)[0]}"
    elif kind in ("CNAME", "PTR", "SOA"):
        value = read_name(data, at)[0]
    return f"{owner} {ttl} {kind} {value}", at + size
