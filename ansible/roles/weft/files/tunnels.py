"""Prints a line for each host from which nothing comes back through the tunnel, with the cause that Weft knows.

It runs on the hosts. Arguments: the instance, and how many seconds to wait. Input: the peers.
"""

import json
import socket
import subprocess
import sys
import time
from typing import Any

# In a large mesh, a tunnel has a session only while it is used. Each host wakes those to the members that follow it.
MAX_WOKEN = 8
DISCARD_PORT = 9
PAUSE_SECONDS = 0.5
COMMAND_SECONDS = 120


def members(instance: str) -> Any:
    command = ["weft", "--instance", instance, "members", "--json"]
    listed = json.loads(subprocess.check_output(command, timeout=COMMAND_SECONDS))["members"]
    place = [member["self"] for member in listed].index(True)
    return listed[place], {member["id"]: member for member in listed[place + 1 :] + listed[:place]}


def knock(address: str) -> None:
    """Even if the access rules drop the packet, WireGuard confirms it within ten seconds."""
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as sender:
        try:
            sender.sendto(b"", (address, DISCARD_PORT))
        except OSError:
            pass  # there is no endpoint yet


def tunnel_of(member: Any) -> Any:
    return (member or {}).get("tunnel") or {"state": "none", "receivedBytes": 0}


def trouble(member: Any, before: Any) -> str:
    tunnel = tunnel_of(member)
    if member is None:
        return "it is no member for this machine"
    elif tunnel["state"] not in ("up", "relayed"):
        told = tunnel.get("detail") or "its tunnel is " + tunnel["state"]
        return str(told)
    # The state outlasts a port that was closed a moment ago. Through a relay that can read, the bytes are the relay's.
    elif tunnel["receivedBytes"] == tunnel_of(before)["receivedBytes"] and not tunnel.get("relayCanRead"):
        return "nothing comes back through its tunnel: a firewall may block the UDP port of WireGuard"
    return ""


def main(instance: str, seconds: str) -> None:
    peers = json.load(sys.stdin)
    me, before = members(instance)
    idle = [id for id in before if id in peers and tunnel_of(before[id])["state"] == "idle"]
    resting = [id for id in idle if before[id]["status"] == "alive"][MAX_WOKEN:]
    troubles = {id: "" for id in peers if id != me["id"] and id not in resting}
    end, now, is_last = time.monotonic() + int(seconds), before, False
    while troubles and not is_last:
        for id in set(troubles).intersection(now):
            knock(now[id]["meshAddress"])
        is_last = time.monotonic() >= end
        time.sleep(PAUSE_SECONDS)
        now = members(instance)[1]
        awaited = [id for id in troubles if peers[id]["isRequired"] or now.get(id, {}).get("status") == "alive"]
        troubles = {id: trouble(now.get(id), before.get(id)) for id in awaited if trouble(now.get(id), before.get(id))}
    for id, told in troubles.items():
        print(
            "{} cannot reach {}: {}".format(peers.get(me["id"], {"host": me["name"]})["host"], peers[id]["host"], told)
        )


if __name__ == "__main__":
    main(*sys.argv[1:])
