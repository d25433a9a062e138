"""hold-sockets.py PORT,... COMMAND...: acts like systemd with a socket unit.

Listens on the ports of 127.0.0.1, passes the sockets to the command, and starts it again whenever it exits with 1.
"""

import os
import socket
import subprocess
import sys

FIRST_DESCRIPTOR = 3


def main() -> None:
    sockets = [socket.create_server(("127.0.0.1", int(port))) for port in sys.argv[1].split(",")]
    descriptors = [each.fileno() for each in sockets]
    if descriptors != list(range(FIRST_DESCRIPTOR, FIRST_DESCRIPTOR + len(sockets))):
        sys.exit(f"the sockets have the descriptors {descriptors}")
    command = ["sh", "-c", 'LISTEN_PID=$$ exec "$@"', "sh", *sys.argv[2:]]
    environment = {**os.environ, "LISTEN_FDS": str(len(sockets))}
    while subprocess.call(command, pass_fds=descriptors, env=environment) == 1:
        pass


main()
