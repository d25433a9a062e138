"""agent.py SOCKET ARGUMENT...: stands in for an agent's process, while the agent runs in a warm JVM. See WarmLauncher.

SIGINT stops the agent. Once it has exited, this script prints its log and exits with its status.
"""

import os
import signal
import socket
import struct
import sys

connection = socket.socket(socket.AF_UNIX)
connection.connect(sys.argv[1])
arguments = b"\0".join(map(os.fsencode, sys.argv[2:]))
connection.sendall(struct.pack(">i", len(arguments)) + arguments)
signal.signal(signal.SIGINT, lambda *_: connection.shutdown(socket.SHUT_WR))
response = connection.makefile("rb").read()
sys.stdout.buffer.write(response[1:])
sys.exit(response[0])
