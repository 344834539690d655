# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""A TCP proxy on loopback that behaves like a poor mobile connection. Not every kernel has netem."""
import contextlib
import queue
import socket
import socketserver
import threading
import time

BYTES_PER_SECOND = 256_000 / 8
ROUND_TRIP_SECONDS = 0.3


def relay(source, target):
    packets = queue.Queue()

    def deliver():
        with contextlib.suppress(OSError):
            for due, data in iter(packets.get, None):
                time.sleep(max(0, due - time.monotonic()))
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)

    sender = threading.Thread(target=deliver)
    sender.start()
    sent = 0
    with contextlib.suppress(OSError):
        while data := source.recv(1400):
            sent = max(sent, time.monotonic()) + len(data) / BYTES_PER_SECOND
            packets.put((sent + ROUND_TRIP_SECONDS / 2, data))
    packets.put(None)
    sender.join()


@contextlib.contextmanager
def slow_link(host, port):
    """Yields the local port that leads to host:port."""
    def handle(client, *_):
        with socket.create_connection((host, port)) as node:
            threading.Thread(target=relay, args=(client, node)).start()
            relay(node, client)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), handle) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()
