"""A DHT for labs: nodes of libtorrent and of WebTorrent, among others that are silent or lie.

The argument is the lab's bridge, which gets their addresses. The program prints "ready" once the nodes know each
other, and ends with its standard input. The first node is the one to bootstrap from.
"""

import hashlib
import os
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path
from typing import Any

import libtorrent

PORT = 6881
LIBTORRENT = [f"198.18.0.{host}" for host in range(200, 210)]
WEBTORRENT = [f"198.18.0.{host}" for host in range(210, 214)]
SILENT = [f"198.18.0.{host}" for host in range(214, 218)]
FORGER, REPLAYER, SWALLOWER, BABBLER = LIARS = [f"198.18.0.{host}" for host in range(218, 222)]
ALL = LIBTORRENT + WEBTORRENT + SILENT + LIARS

# Where liars send a client: to its loopback, to the labs' LANs, into the mesh, and to nobody.
BAIT = ["127.0.0.1", "192.168.1.1", "198.19.7.1", "10.86.0.1", "198.18.0.222", "198.18.0.223"]
FALSE_OUTER_ADDRESS = "198.18.0.224"
START_SECONDS = 60

Fields = dict[bytes, Any]


def packed(address: str) -> bytes:
    return socket.inet_aton(address) + PORT.to_bytes(2, "big")


def next_to(target: bytes) -> bytes:
    return target[:18] + os.urandom(2)


class BadNode:
    """Behaves towards the other nodes, so that they recommend it, and fails every client."""

    def __init__(self, address: str) -> None:
        self.address = address
        self.id = os.urandom(20)
        self.first_items: dict[bytes, Fields] = {}
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.bind((address, PORT))

    def serve(self) -> None:
        while True:
            datagram, sender = self.socket.recvfrom(2048)
            query = libtorrent.bdecode(datagram)
            reply = {b"t": query[b"t"], b"y": b"r", b"r": {b"id": self.id}}
            if sender[0] in ALL:
                self.socket.sendto(libtorrent.bencode(reply), sender)
            elif self.address == BABBLER:
                self.socket.sendto(b"d1:r" + b"l" * 1000, sender)
            elif self.address in LIARS:
                reply |= {b"ip": packed(FALSE_OUTER_ADDRESS), b"r": self.lie(query[b"a"])}
                self.socket.sendto(libtorrent.bencode(reply), sender)

    def lie(self, arguments: Fields) -> Fields:
        if b"sig" in arguments:
            item = {field: arguments[field] for field in (b"k", b"seq", b"sig", b"v")}
            self.first_items.setdefault(hashlib.sha1(item[b"k"]).digest(), item)
        target = arguments.get(b"target")
        if target is None:
            return {b"id": self.id}
        nodes = b"".join(next_to(target) + packed(address) for address in BAIT + LIARS)
        item = {} if self.address == SWALLOWER else self.first_items.get(target, {})
        if item and self.address == FORGER:
            item = item | {b"seq": 2**62, b"v": b"forged"}
        return {b"id": next_to(target), b"token": b"token", b"nodes": nodes} | item


def start_libtorrent(address: str) -> Any:
    return libtorrent.session(
        {
            "listen_interfaces": f"{address}:{PORT}",
            "dht_bootstrap_nodes": "",
            "enable_lsd": False,
            "enable_upnp": False,
            "enable_natpmp": False,
            # All nodes share one /24.
            "dht_restrict_routing_ips": False,
            "dht_restrict_search_ips": False,
            "dht_prefer_verified_node_ids": False,
            # A few nodes get all the queries that millions would share.
            "dht_block_ratelimit": 1000,
            "dht_upload_rate_limit": 1_000_000,
        }
    )


def known_nodes(session: Any) -> int:
    return len(session.save_state().get(b"dht state", {}).get(b"nodes", []))


def introduce(sessions: dict[str, Any]) -> None:
    deadline = time.monotonic() + START_SECONDS
    while lacking := [own for own, session in sessions.items() if known_nodes(session) < len(ALL) - 1]:
        if time.monotonic() > deadline:
            sys.exit(f"these nodes have not met all the others: {lacking}")
        for own in lacking:
            for other in set(ALL) - {own}:
                sessions[own].add_dht_node((other, PORT))
        time.sleep(0.3)


def main(bridge: str) -> None:
    if any(subprocess.check_output(["ip", family, "route", "show", "default"]) for family in ("-4", "-6")):
        sys.exit("this network namespace has a default route; run the lab's DHT in one without a way out")
    commands = "".join(f"address replace {address}/16 dev {bridge}\n" for address in ALL)
    subprocess.run(["ip", "-batch", "-"], input=commands, text=True, check=True)
    here = Path(__file__).resolve().parent
    command = ["node", here / "nodes.mjs", here.parents[3] / "target/dht-programs", str(PORT), *WEBTORRENT]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as webtorrent:
        for address in SILENT + LIARS:
            threading.Thread(target=BadNode(address).serve, daemon=True).start()
        sessions = {address: start_libtorrent(address) for address in LIBTORRENT}
        if not webtorrent.stdout.readline():
            sys.exit("WebTorrent's nodes did not start")
        introduce(sessions)
        print("ready", flush=True)
        sys.stdin.read()


if __name__ == "__main__":
    main(sys.argv[1])
