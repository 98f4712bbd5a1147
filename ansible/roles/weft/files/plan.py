"""Turns the inventory and the hosts' answers into the input of `weft inventory`, or says why nothing may be changed.

It runs on the controller, before any host is changed, and writes only the fields that the previous version of Weft
knows. It reads the lines of JSON of templates/plan.j2, and prints one object.
"""

from __future__ import annotations

import base64
import ipaddress
import json
import re
import sys
from typing import Any, Iterator

MAX_RULES_BYTES = 48 * 1024  # as for weft rules
SHORT_ID_LENGTH = 8
NONE = "none"
NO = ("no", "off", "false", NONE)
UNIT_SECONDS = {"s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604800}
LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"


def word(value: Any) -> str:
    return "" if value is None else str(value).strip().lower()


def items(value: Any) -> list[Any]:
    """A list, also from the text that -e NAME=VALUE and an INI file make of it."""
    if isinstance(value, str):
        return re.findall(r"[^\s,\[\]'\"]+", value)
    return value if isinstance(value, list) else [value] if value else []


def is_current(member: Any) -> bool:
    return member is not None and member["status"] not in ("left", "revoked")


def text(member: Any) -> str:
    return f"{member['name']} ({member['id']})"


def spellings(member: Any) -> set[str]:
    short = member["id"][:SHORT_ID_LENGTH]
    return {member["name"], member["id"], short, f"{member['name']}-{short}"}


def parties(line: str) -> list[str]:
    """The words of a line of rules that may name a member."""
    words = re.findall(r"[^\s,=]+", line.split("#")[0].lower().replace(" never ", " "))
    found = words[2:] if words[:1] == ["tag"] else words[3:4] if words[:1] == ["untag"] else words[1:4:2]
    found = found[:1] if words[:1] == ["renamed"] else [] if words[:1] == ["default"] else found
    return [re.split("[.:]", each)[0] for each in found if not re.match("(tag|service):|all$|[0-9]+[.]", each)]


def read_note(answer: Any, network: str | None) -> dict[str, str | None]:
    try:
        note = json.loads(base64.b64decode(answer["note"]))
        return dict(note["hosts"]) if note["network"] == network else {}
    except (KeyError, TypeError, ValueError):
        return {}


class Host:
    def __init__(self, said: Any) -> None:
        self.label: str = said["label"]
        self.wanted = said.get("wanted") or {}  # nothing for a host outside the run, or one that has failed
        self.report = json.loads(said.get("report") or "{}")
        self.me = {**json.loads(said.get("identity") or "{}"), **self.report}
        self.silence: str = said.get("silence", "")
        self.is_heard = bool(self.wanted and self.me)
        self.is_absent = self.wanted.get("state") == "absent"
        self.joins = self.is_heard and not self.is_absent and not self.is_member
        tables = self.wanted.get("settings", [said.get("settings")])
        self.settings = {key: value for table in tables if isinstance(table, dict) for key, value in table.items()}
        self.stated_name = word(self.settings.get("name"))
        self.own_name: str = self.stated_name or next(
            (self.me[key] for key in ("nodeName", "name", "hostName") if self.me.get(key)), ""
        )

    @property
    def is_member(self) -> bool:
        return bool(self.me.get("inNetwork")) and self.me.get("standing") not in ("joining", "revoked")

    def listed_name(self) -> str:
        """The name that the inventory gives it. An address is none."""
        return self.stated_name or ("" if re.fullmatch("[0-9.]+|.*:.*", self.label) else word(self.label).split(".")[0])


class Links:
    """Which member each host is, or was last. Surer evidence comes first, and no member is given to two hosts."""

    def __init__(self, hosts: list[Host], network: str | None, members: list[Any], note: dict[str, str | None]) -> None:
        self.members = {member["id"]: member for member in members}
        self.ids: dict[str, str | None] = {}  # None for a host that is known to be no member
        self.gone: set[str | None] = set()  # the list of members may be older than their leaving
        for host in hosts:
            if host.me.get("networkId") == network and host.me.get("standing") == "left":
                self.ids[host.label] = None
                self.gone.add(note.get(host.label))
            elif host.me.get("networkId") == network and host.me.get("standing") in ("member", "revoked"):
                self.ids[host.label] = host.me["nodeId"]
        for host in self.unlinked(hosts):
            self.take(host, [member for member in self.free() if member["id"] == note.get(host.label)])
        for host in self.unlinked(hosts):
            stated = word(host.wanted.get("member"))
            if stated and not self.take(host, [each for each in self.free() if stated in spellings(each)]):
                if stated in NO or any(stated in spellings(each) and not is_current(each) for each in members):
                    self.ids[host.label] = None
        for host in self.unlinked(hosts):
            if host.label in note:
                # Unless the note has missed a successor.
                former = self.members.get(note[host.label] or "")
                if not is_current(former) and not self.called(former["name"] if former else host.listed_name()):
                    self.ids[host.label] = note[host.label]
        self.link_by_name(self.unlinked(hosts), note)

    def link_by_name(self, hosts: list[Host], note: dict[str, str | None]) -> None:
        """For a host that no run has seen as a member."""
        names = [host.listed_name() for host in hosts]
        for host, name in zip(hosts, names):
            if names.count(name) == 1 and not host.wanted.get("member") and not note.get(host.label):
                is_other = host.joins and name != host.own_name
                self.take(host, [each for each in self.called(name) if not (is_other and each["status"] == "alive")])
        # Many machines call themselves debian, so a host's own word counts only if no other host could be meant.
        rest = self.unlinked(hosts)
        if len(rest) == 1 and not rest[0].wanted.get("member") and not note.get(rest[0].label):
            self.take(rest[0], self.called(rest[0].own_name))

    def take(self, host: Host, found: list[Any]) -> bool:
        if len(found) == 1:
            self.ids[host.label] = found[0]["id"]
        return len(found) == 1

    def unlinked(self, hosts: list[Host]) -> list[Host]:
        return [host for host in hosts if host.label not in self.ids]

    def free(self) -> list[Any]:
        """The current members that are no host's. No inventory lists ephemeral ones."""
        taken = self.gone.union(self.ids.values())
        return [
            member
            for member in self.members.values()
            if is_current(member) and member["id"] not in taken and not member.get("ephemeralSeconds")
        ]

    def called(self, name: str) -> list[Any]:
        return [member for member in self.free() if member["name"] == name]

    def member(self, host: Host) -> Any:
        return self.members.get(self.ids.get(host.label) or "")


class Plan:
    def __init__(self, wanted: Any, hosts: list[Host]) -> None:
        self.wanted, self.hosts = wanted, hosts
        self.faults: list[str] = []
        self.asked = json.loads(wanted["asked"] or "{}")
        self.founder = next(host for host in hosts if host.label == wanted["founder"])
        self.founder.me = self.founder.me or self.asked
        self.network = self.founder.me.get("networkId") or self.asked.get("networkId")
        self.view = self.asked.get("view") or {}
        self.note = read_note(self.asked, self.network)
        self.links = Links(hosts, self.network, self.view.get("members", []), self.note)
        self.present = [host for host in hosts if not host.is_absent]
        self.names = {host.label: self.name(host) for host in hosts}
        self.is_sure = all(host.is_heard or host.label in self.links.ids for host in self.present)
        is_pruning = wanted["prune"] and all(host.is_heard for host in self.present)
        strangers = self.links.free()
        going = [self.links.member(host) for host in hosts if host.is_absent] + (strangers if is_pruning else [])
        self.staying = {name for host in self.present for name in (self.names[host.label], host.stated_name) if name}
        for member in filter(is_current, self.links.members.values()):
            self.staying |= set() if member in going else spellings(member)
        self.leaving = {each for member in going if member for each in spellings(member)}
        self.leaving |= {host.own_name for host in hosts if host.is_absent and host.is_member}
        self.leaving -= self.staying

    def former(self, host: Host) -> Any:
        """The member whose place a host that joins may take."""
        member = self.links.member(host)
        is_free = member and (is_current(member) or not self.current_called(member["name"]))
        return member if is_free and member["status"] != "left" else None

    def current_called(self, name: str) -> list[Any]:
        return [member for member in self.links.members.values() if is_current(member) and member["name"] == name]

    def name(self, host: Host) -> str:
        """What the members call it after the run; empty if that is not known. A successor inherits its name."""
        member = self.links.member(host)
        if host.joins and self.former(host) and (host.wanted["replace"] or is_current(member)):
            return str(member["name"])
        elif host.is_heard and (host.joins or host.stated_name or host.me.get("nodeName")):
            return host.own_name
        return str(member["name"]) if is_current(member) else host.own_name

    def may_replace(self, host: Host) -> bool:
        """weft inventory replaces by name, which must not hit the member of another host."""
        name = self.names[host.label]
        namesakes = self.current_called(name) or sorted(
            (member for member in self.links.members.values() if member["name"] == name),
            key=lambda member: str(member["entryTime"]),
        )
        others = [self.links.ids.get(other.label) for other in self.present if other is not host]
        return bool(host.wanted["replace"]) and not (host.joins and namesakes and namesakes[-1]["id"] in others)

    def doubt(self, host: Host) -> str:
        """Why this host alone is left as it is."""
        member, name = self.links.member(host), self.names[host.label]
        is_lost = host.is_absent and not (host.is_member and host.me.get("networkId") == self.network)
        if not self.view or host is self.founder or not (host.joins or is_lost):
            return ""
        elif host.label not in self.links.ids:
            unknown = [each for each in self.links.free() if not host.is_heard or each["status"] != "alive"]
            if host.wanted["member"]:
                return f"weft_member is {host.wanted['member']}, which is no single member that is not another host's"
            elif unknown and (host.wanted["replace"] if host.joins else not self.wanted["prune"]):
                return (
                    "it is not known which member it was. Set its weft_member to none, or to one of these: "
                    + ", ".join(sorted(map(text, unknown)))
                )
        twins = self.links.called(name if host.joins else member["name"] if member else "")
        if host.joins and is_current(member) and not host.wanted["replace"]:
            return f"it would join beside the member {text(member)}, which it was before: run with weft_replace=true"
        elif host.joins and twins:
            return (
                f"it would join beside the member {text(twins[0])}. Give it another name in weft_host_settings, or if"
                f" it was that member, run with weft_replace=true and weft_member={twins[0]['id']}"
            )
        elif twins and is_current(member):
            return f"it was {text(member)}, whose name another member has too. Run: weft revoke {member['id']}"
        return ""

    def check_hosts(self) -> None:
        for host in self.hosts:
            if host.me.get("oldVersion"):  # it cannot say which member it is
                self.faults.append(
                    f"{host.label} has Weft {host.me['oldVersion']}, which is too old for this role. Upgrade it by hand"
                    " or with the role of version 0.8, and run again"
                )
        sharing: dict[str, list[Host]] = {}
        for host in self.present:
            is_stray = host.me.get("inNetwork") and host.me.get("networkId", self.network) != self.network
            if is_stray and self.founder.me.get("inNetwork") and self.network:
                self.faults.append(
                    f"{host.label} is in another network than {self.founder.label}. Take the stray one out of its"
                    " network, with --limit HOST -e weft_state=absent, and run again"
                )
            sharing.setdefault(self.names[host.label], []).append(host)
        for name, hosts in sharing.items():
            if name and len(hosts) > 1 and any(each.joins or each.me.get("nodeName", name) != name for each in hosts):
                self.faults.append(
                    f"{' and '.join(host.label for host in hosts)} would have the same name, {name}. Give each its"
                    " own, as in weft_host_settings: {name: web1}"
                )

    def member_for(self, typed: Any, variable: str) -> str:
        """A member's name, for that or for the name of its host in the inventory."""
        said = word(typed)
        first = said.split(".")[0]
        host = next((host for host in self.hosts if word(host.label) == said), None)
        given = [
            each["name"] for each in (self.asked.get("given") or {}).get("names", []) + self.view.get("guests", [])
        ]
        given += [word(alias).split(".")[0] for alias in self.wanted["aliases"] or {}]
        is_all_known = all(self.names[each.label] and (self.view or each.joins) for each in self.present)
        if said in self.staying:
            return said
        elif host and not host.is_absent and self.names[host.label]:
            return self.names[host.label]
        elif host.is_absent if host else first in self.leaving:
            self.faults.append(f"{variable} names {typed}, which this run takes out of the network")
        elif (is_all_known or typed is True) and first not in self.staying and first not in given:
            self.faults.append(f"{variable} is '{typed}', which is no member and no host of the inventory")
        return said

    def table(self, value: Any, variable: str) -> dict[str, Any]:
        if value and not isinstance(value, dict):
            self.faults.append(f"{variable} is '{value}', and has to be a dictionary. With -e, write it as JSON")
        return value if isinstance(value, dict) else {}

    def range(self, typed: Any, variable: str) -> str:
        try:
            ipaddress.ip_network(word(typed))
        except ValueError:
            self.faults.append(f"{variable} has '{typed}', which is no range like 192.168.7.0/24, without host bits")
        return word(typed)

    def routes(self, host: Host) -> Iterator[Any]:
        variable = f"weft_routes of {host.label}"
        for typed in items(host.wanted["routes"]):
            route = typed if isinstance(typed, dict) else {"range": typed}
            yield {
                "range": self.range(route.get("range", typed), variable),
                "as": self.range(route["as"], variable) if route.get("as") else None,
                "siteToSite": word(route.get("site_to_site")) in ("true", "yes", "on", "1"),
            }

    def exit(self, host: Host) -> str | None:
        typed = host.wanted["exit"]
        if word(typed) in NO and word(typed) not in self.staying:
            return NONE
        return self.member_for(typed, f"weft_exit of {host.label}") if word(typed) else None

    def host_input(self, host: Host) -> Any:
        if host.is_absent:
            return {"absent": True}
        for variable, table in zip(("weft_settings", "weft_host_settings"), host.wanted["settings"]):
            self.table(table, f"{variable} of {host.label}")
        return {
            "name": self.names[host.label] or host.label,
            "id": None if host.joins else self.links.ids.get(host.label),
            "replace": self.may_replace(host),
            "settings": host.settings,
            "routes": list(self.routes(host)),
            "exit": self.exit(host),
            "withdrawn": host.report.get("withdrawn", []),
            **{key: host.wanted[key] for key in ("prune", "admin", "owner", "offersExit")},
        }

    def listed(self, inputs: dict[str, Any]) -> Iterator[Any]:
        """The hosts for the founder, which revokes the unclaimed members with the name of an absent one."""
        for host in self.hosts:
            member = self.links.member(host)
            if not host.is_absent:
                unasked = {"name": self.names[host.label] or host.label, "id": self.links.ids.get(host.label)}
                yield inputs[host.label] if host.is_heard else {**unasked, "unasked": True}
            elif host.is_member and host.me.get("networkId") == self.network:
                yield {"name": f"({host.label})", "id": self.links.ids.get(host.label), "absent": True}
            elif is_current(member):
                yield {"name": member["name"], "absent": True}

    def domain(self, typed: Any, variable: str) -> str:
        if not re.fullmatch(rf"\.|({LABEL}\.)*{LABEL}\.?", word(typed)):
            self.faults.append(f"{variable} has '{typed}', which is no domain like home.example.org")
        return word(typed)

    def rules(self) -> str | None:
        file, rules = self.wanted["rulesFile"], self.wanted["rules"] or ""
        if not file:
            return None
        elif not rules.strip():
            self.faults.append(f"{file} is missing or empty. To remove all rules, write there: default allow")
        elif len(rules.encode()) > MAX_RULES_BYTES:
            self.faults.append(f"{file} has more than {MAX_RULES_BYTES} bytes; use tags to shorten it")
        for number, line in enumerate(rules.splitlines(), 1):
            for name in sorted(self.leaving.intersection(parties(line))):
                self.faults.append(f"line {number} of {file} names {name}, which this run takes out of the network")
        return rules

    def decisions(self) -> Any:
        wanted = self.wanted
        if not self.present:  # the network ends
            return {}
        return {
            "prune": wanted["prune"],
            "domain": self.domain(wanted["domain"], "weft_domain") if wanted["domain"] else None,
            "aliases": {
                alias: self.member_for(member, f"{alias} in weft_aliases") if member else ""
                for alias, member in self.table(wanted["aliases"], "weft_aliases").items()
            },
            "dns": {
                self.domain(domain, "weft_dns"): [
                    server if re.fullmatch("[0-9.]+|.*:.*", server) else self.member_for(server, "weft_dns")
                    for each in items(servers)
                    for server in items(str(each))
                ]
                for domain, servers in self.table(wanted["dns"], "weft_dns").items()
            },
            "rules": self.rules(),
            "rulesIfVersion": word(wanted["rulesIfVersion"]) or None,
            "rulesIfNobodyGains": wanted["rulesIfNobodyGains"],
        }

    def seconds(self, typed: Any, variable: str) -> int:
        if not re.fullmatch(r"p?(t?[0-9]+ ?[smhdw][a-z]* ?)+", word(typed)):
            self.faults.append(f"{variable} is '{typed}', which is no time like 90s or 10m")
        return sum(int(count) * UNIT_SECONDS[unit] for count, unit in re.findall("([0-9]+) ?([smhdw])", word(typed)))

    def new_note(self) -> dict[str, str | None]:
        """Of a host that does not speak for itself, a guess is kept only if the run acts on it."""
        note = {label: id for label, id in self.note.items() if id not in self.links.ids.values() or not id}
        for host in self.hosts:
            id = self.links.ids.get(host.label)
            if host.label in self.links.ids and (host.me or host.is_absent or self.note.get(host.label) == id):
                note[host.label] = id
            elif host.is_absent and self.view:
                note[host.label] = None
        return {
            label: id
            for label, id in note.items()
            if label in self.names or is_current(self.links.members.get(id or ""))
        }

    def keepers(self, note: dict[str, str | None]) -> list[str]:
        """Those that could be named as the founder, and lack this note."""
        able = [
            host
            for host in self.present
            if host is self.founder
            or (
                host.is_heard
                and (host.wanted["owner"] or host.wanted["admin"] or (self.links.member(host) or {}).get("admin"))
            )
        ]
        return [
            host.label for host in able if self.asked and host.is_member and read_note(host.me, self.network) != note
        ]

    def result(self) -> Any:
        self.check_hosts()
        if self.wanted["atOnce"] < 1:
            self.faults.append("weft_at_once has to be 1 or more")
        if word(self.wanted["inviteValid"]).isdigit():  # it may be a date too
            self.seconds(self.wanted["inviteValid"], "weft_invite_valid")
        if self.founder.joins:
            self.range(self.wanted["range"], "weft_range")
        run = [host for host in self.hosts if host.wanted]
        inputs = {host.label: self.host_input(host) for host in run}
        note = self.new_note()
        return {
            "hosts": inputs,
            "network": {"hosts": list(self.listed(inputs)), **self.decisions()},
            "waitSeconds": self.seconds(self.wanted["wait"], "weft_wait"),
            "faults": self.faults,
            "doubts": {host.label: f"{host.label}: {self.doubt(host)}" for host in run if self.doubt(host)},
            "asked": self.wanted["asked"],
            "isFounded": self.founder.me.get("inNetwork", True),
            "isBlind": bool(self.asked.get("inNetwork") and not self.view),
            "isSure": self.is_sure,
            "isSettled": not any(host.joins or host.report.get("changed") for host in run),
            "note": {"network": self.network, "hosts": note},
            "keepers": self.keepers(note),
            "peers": {
                self.links.ids[host.label]: {"host": host.label, "isRequired": host.is_heard}
                for host in self.present
                if self.links.ids.get(host.label) and not host.joins
            },
            "unfinished": [
                host.label
                for host in run
                if host.report.get("pending") or (host is self.founder and host.is_absent and host.report)
            ],
            "unlisted": [f"{host.label}: {each}" for host in run for each in host.report.get("unlisted", [])],
            "silent": [
                f"{host.label}: it does not answer, so it was neither changed nor compared: {host.silence}"
                for host in run
                if not host.is_heard and not host.is_absent
            ],
        }


if __name__ == "__main__":
    network, *said = [json.loads(line) for line in sys.stdin if line.strip()]
    json.dump(Plan(network, [Host(each) for each in said]).result(), sys.stdout)
