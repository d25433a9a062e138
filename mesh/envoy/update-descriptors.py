#!/usr/bin/env python3
"""Writes the descriptors of Envoy's API, including contrib, from which TypeTableTest generates types.txt.

Only Envoy's Go modules publish the contrib types. Their generated sources contain each descriptor as a string, so
nothing is compiled. Needs Go.
"""

import ast
import gzip
import json
import re
import subprocess
from pathlib import Path

MODULES = [
    "github.com/envoyproxy/go-control-plane/envoy@v1.40.0",
    "github.com/envoyproxy/go-control-plane/contrib@v1.36.1-0.20260729145720-a2d8c7492908",
]
OUTPUT = Path(__file__).parent / "src/test/resources/dev/praetor/envoy/type/descriptors.gz"
DESCRIPTOR = re.compile(r'_rawDesc = "" \+\n((?:\t".*\n)+)')
ESCAPE = re.compile(r"(\\(?:x..|u....|U........|.))")


def go_string(literal):
    for index, part in enumerate(ESCAPE.split(literal)):
        if index % 2 == 0:
            yield part.encode()
        else:
            yield ast.literal_eval(f'"{part}"').encode("latin-1" if part[1] == "x" else "utf-8")


def descriptors(module):
    directory = Path(json.loads(subprocess.check_output(["go", "mod", "download", "-json", module]))["Dir"])
    for source in sorted(directory.glob("**/v3*/*.pb.go")):
        for lines in DESCRIPTOR.findall(source.read_text(encoding="utf-8")):
            yield b"".join(go_string("".join(re.findall(r'"(.*)"', lines))))


if __name__ == "__main__":
    # Each FileDescriptorProto follows its length in four bytes.
    content = b"".join(len(file).to_bytes(4, "big") + file for module in MODULES for file in descriptors(module))
    OUTPUT.parent.mkdir(parents=True, exist_ok=True)
    OUTPUT.write_bytes(gzip.compress(content, mtime=0))
