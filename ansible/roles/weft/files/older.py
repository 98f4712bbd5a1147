"""Stands in for `weft inventory` on a host whose Weft is older than version 0.7, with the commands of version 0.6.

It takes the same input, and prints the same report. Arguments: the instance, host, invite, network or forget, options.
"""

import argparse
import ipaddress
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from typing import Any

COMMAND_SECONDS = 300
CONTACT_SECONDS = 20
PAUSE_SECONDS = 1
MARK = "# Written by Ansible"
KEYS_MARK = MARK + ", whose inventory sets: "
ROLES = ["member", "admin", "owner"]
CANNOT_PRUNE = "weft_prune needs Weft 0.7 or later on this host"

options = argparse.Namespace()
report: Any = {"changes": [], "warnings": []}


class Refusal(Exception):
    pass


def run(*command: str, stdin: str = "") -> Any:
    pipe = subprocess.PIPE
    return subprocess.run(command, input=stdin, stdout=pipe, stderr=pipe, encoding="utf-8", timeout=COMMAND_SECONDS)


def must(*command: str, stdin: str = "") -> str:
    done = run(*command, stdin=stdin)
    if done.returncode != 0:
        raise Refusal(done.stderr.strip() or done.stdout.strip())
    return str(done.stdout)


def weft(*words: str, stdin: str = "") -> str:
    return must("weft", "--instance", options.instance, *words, stdin=stdin)


def ask(*words: str) -> Any:
    return json.loads(weft(*words, "--json"))


def service(*words: str) -> Any:
    return ("systemctl",) + words + ("weft@" + options.instance + ".service",)


def change(text: str, *words: str) -> None:
    if not options.dry_run:
        weft(*words)
    report["changes"].append(text)


def attempt(subject: str, work: Any, *arguments: Any) -> None:
    try:
        work(*arguments)
    except (Refusal, OSError, subprocess.TimeoutExpired) as refusal:
        report["differences"].append(subject + ": " + str(refusal))


def current() -> Any:
    return [member for member in ask("members")["members"] if member["status"] not in ("left", "revoked")]


def role_of(member: Any) -> str:
    return str(member.get("role", "admin" if member["admin"] else "member"))


def named(member: Any) -> str:
    return "{name} ({id})".format(**member)


def offers(host: Any) -> Any:
    """The command for each of its offers, by the range that the agent lists."""
    found = {"exit": ["exit", "offer"]} if host.get("offersExit") else {}
    for route in host.get("routes", []):
        listed = ipaddress.ip_network(route["as"] or route["range"])
        found[str(listed if listed.num_addresses > 1 else listed.network_address)] = (
            ["route", "add", route["range"]]
            + (["--as", route["as"]] if route["as"] else [])
            + (["--site-to-site"] if route["siteToSite"] else [])
        )
    return found


def offered(id: str) -> Any:
    return {route["range"]: route for route in ask("route")["routes"] if route["router"]["id"] == id}


def offer_text(key: str) -> str:
    return "the exit" if key == "exit" else "the route to " + key


# ---- host


def toml(key: str, value: Any) -> str:
    if isinstance(value, dict):
        return key + " = { " + ", ".join(toml(*entry) for entry in value.items()) + " }"
    # A number that comes out of a template is a text by then.
    is_number = isinstance(value, str) and value.isdigit() and key not in ("name", "interface")
    return key + " = " + (str(value) if is_number else json.dumps(value, ensure_ascii=False))


def edited(before: str, settings: Any) -> str:
    """Keeps what the inventory has never set, and the rules unless it states them."""
    lines = {key: toml(key, value) for key, value in settings.items() if value is not None}
    owned = re.findall(r"\w+", "".join(re.findall("(?m)^" + KEYS_MARK + "(.*)", before)))
    if settings and MARK in before and not owned:  # by the role of version 0.6, which wrote all that follows
        owned = re.findall(r"(?m)^(\w+) *=", before.split(MARK)[1].split("\n[")[0])
    dropped = (set(owned) - {"rules"}).union(settings)
    if dropped == set(settings) and set(lines.values()) <= set(before.splitlines()) and lines.keys() == settings.keys():
        return before
    kept, key, is_in_table = [], "", False
    for line in before.splitlines():
        start = re.match(r"""\s*(\[\s*)?["']?(\w+)["']?\s*(?(1)\]\s*(#|$)|[.=])""", line)
        if start and (start.group(1) or not is_in_table):
            key, is_in_table = start.group(2), bool(start.group(1))
        if not line.startswith(MARK) and (key not in dropped or line.lstrip().startswith("#")):
            kept.append(line)
    head = [KEYS_MARK + ", ".join(settings)] if settings else []
    return "".join(line + "\n" for line in head + list(lines.values()) + kept)


def save(path: str, text: str) -> None:
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path + ".new", "w", encoding="utf-8") as file:
        file.write(text)
    os.chmod(path + ".new", 0o644)
    os.replace(path + ".new", path)


def match_settings(settings: Any, is_running: bool) -> None:
    path, before = "/etc/weft/" + options.instance + ".toml", ""
    if os.path.exists(path):
        with open(path, encoding="utf-8-sig") as file:
            before = file.read()
    after = edited(before, settings)
    if after != before:
        with tempfile.NamedTemporaryFile("w", encoding="utf-8", suffix=".toml") as trial:
            trial.write(after)
            trial.flush()
            weft("config", "check", trial.name)
    else:
        # A run may have ended between writing the settings and the restart.
        started = run(*service("show", "--timestamp=us+utc", "--property=ExecMainStartTimestamp", "--value")).stdout
        if not (settings and is_running and started.strip() and run("find", path, "-newermt", started.strip()).stdout):
            return
    if not options.dry_run:
        save(path, after)
        if is_running and run(*service("restart")).returncode != 0:
            cause = run("journalctl", "--output=cat", "--lines=8", "--unit", service()[-1]).stdout
            save(path, before)
            run(*service("reset-failed"))
            must(*service("restart"))
            raise Refusal("the agent cannot run with them. The change was taken back. Its log says:\n" + cause)
    new = [line for line in after.splitlines() if line not in before.splitlines() and not line.startswith("#")]
    report["changes"].append("set " + ", ".join(new) if new else "write " + path)


def start(me: Any) -> None:
    if me["inNetwork"] and not (me["agentRunning"] and run(*service("is-enabled")).returncode == 0):
        if not options.dry_run:
            must(*service("enable", "--now"))
        report["changes"].append("run the agent, now and at every boot")


def match_routing(host: Any, id: str) -> None:
    exit, used, now = host.get("exit"), ask("route")["exit"], offered(id)
    if used and exit == "none":
        change("use no exit", "exit", "off")
    if "exit" in now and host.get("offersExit") is False:
        change("withdraw the exit", "exit", "remove", "--yes")
    for key, words in offers(host).items():
        if key not in now or (key != "exit" and now[key]["masquerade"] == ("--site-to-site" in words)):
            change("offer " + offer_text(key), *words)
    if exit and exit != "none" and not (used and exit.split(".")[0] in (used["name"], used["id"], used["id"][:8])):
        try:
            change("use the exit " + exit, "exit", "use", exit)
        except Refusal as refusal:  # it may join, or be approved, later in the same rollout
            report["pending"].append("it cannot use the exit {}: {}".format(exit, refusal))


def leave(me: Any) -> None:
    if me["inNetwork"] and me["standing"] != "revoked":
        if not me["agentRunning"] and not options.dry_run:
            must(*service("start"))
            me = ask("whoami")
        members = current() if me["agentRunning"] else []
        owners = [each["self"] for each in members if role_of(each) == "owner" and each["status"] == "alive"]
        if owners == [True] and len(members) > 1:
            raise Refusal("this machine is the only living owner. First give another host weft_owner: true")
        if me["standing"] != "revoked":
            change("leave the network", "leave", "--yes")
    if 0 in (run(*service("is-enabled")).returncode, run(*service("is-active")).returncode):
        if not options.dry_run:
            must(*service("disable", "--now"))
        report["changes"].append("switch the agent off")


def match_host(host: Any) -> None:
    me = ask("whoami")
    if host.get("absent"):
        attempt("leaving", leave, me)
    elif host.get("prune"):
        report["differences"].append("the inventory: " + CANNOT_PRUNE)
    elif "settings" in host:
        attempt("the settings", match_settings, host["settings"], me["agentRunning"])
        attempt("the agent", start, me)
    end = time.monotonic() + (0 if options.dry_run else CONTACT_SECONDS)
    while report["changes"] and not options.dry_run:
        me = ask("whoami")
        if not me["inNetwork"] or host.get("absent") or me["standing"] not in (None, "joining"):
            break
        elif time.monotonic() >= end:
            break
        time.sleep(PAUSE_SECONDS)
    report.update(me)
    is_routing = host.get("exit") or host.get("routes") or host.get("offersExit") is not None
    if me["standing"] == "member" and is_routing and not report["differences"]:
        match_routing(host, me["nodeId"])


def forget(_: Any) -> None:
    """It has met nobody before its invite expired, and would try for ever. Its keys have never been a member's."""
    if ask("whoami")["standing"] == "joining":
        must(*service("stop"))
        shutil.rmtree("/var/lib/weft/" + options.instance)


# ---- invite


def match_invite(host: Any) -> None:
    ever = sorted(
        (each for each in ask("members")["members"] if each["name"] == host["name"]), key=lambda m: str(m["since"])
    )
    namesakes = [each for each in ever if each["status"] not in ("left", "revoked")]
    if namesakes and not host["replace"]:
        raise Refusal("it would join beside the member " + named(namesakes[0]) + ": run with weft_replace=true")
    elif any(each["status"] != "dead" for each in namesakes):
        report["pending"].append("another machine that is called " + host["name"] + " is alive, so it was not replaced")
        return
    words, text = ["invite", "--valid", options.valid] + (["--admin"] if host["admin"] else []), "invite " + host[
        "name"
    ]
    former = (namesakes or ever or [None])[-1]
    if host["replace"] and former and former["status"] != "left":
        try:
            weft(*words, "--replace", former["id"], "--dry-run")
            words, text = words + ["--replace", former["id"]], text + " into the place of " + named(former)
        except Refusal as refusal:  # an admin cannot, nor can an owner while old agents are members
            report["warnings"].append("{} cannot have its former addresses: {}".format(host["name"], refusal))
            for each in namesakes:
                revoke(each)
    if not options.dry_run:
        report["token"] = weft(*words).strip()
    report["changes"].append(text)


# ---- network


def revoke(member: Any) -> None:
    if member["status"] == "dead":
        change("revoke " + named(member), "revoke", member["id"], "--yes")
    else:
        report["pending"].append("the member " + named(member) + " is alive, so it was not revoked")


def match_role(host: Any, member: Any) -> None:
    listed, now = "owner" if host["owner"] else "admin" if host["admin"] else "member", role_of(member)
    is_higher = ROLES.index(now) > ROLES.index(listed)
    if now == listed or (is_higher and host[now] is None):
        return
    elif is_higher and member["self"]:
        raise Refusal("it decides for the others, and so stays " + now + ". Name another owner as weft_founder")
    change("give {} the role {}".format(member["name"], listed), "role", "set", member["id"], listed, "--yes")


def approve(host: Any, member: Any) -> None:
    now, is_owner = offered(member["id"]) if offers(host) else {}, role_of(member) == "owner"
    for key in offers(host):
        text = offer_text(key) + " through " + member["name"]
        if key not in now and not options.dry_run:
            report["pending"].append("no offer of " + text + " has arrived")
        elif not (now[key]["approvedBy"] if key in now else is_owner):
            words = ["exit", "approve", member["id"]] if key == "exit" else ["route", "approve", member["id"], key]
            change("approve " + text, *words)
    # An approval outlasts the offer, and would cover it again. An owner withdraws both at once.
    if host["offersExit"] is False and not (is_owner and options.dry_run):
        words = ["exit", "remove", member["id"], "--yes"]
        if run("weft", "--instance", options.instance, *words, "--dry-run").returncode == 0:
            change("withdraw the approval of the exit through " + member["name"], *words)


def match_member(host: Any, members: Any, claimed: Any) -> None:
    member = next((each for each in members if each["id"] == host.get("id")), None)
    if host.get("absent") or (member and host["replace"]):
        for each in members:
            if each["name"] == host["name"] and each["id"] not in claimed and not each["self"]:
                revoke(each)
    if host.get("absent"):
        return
    elif not options.dry_run and (member is None or member["status"] != "alive" or member["name"] != host["name"]):
        report["pending"].append(host["name"] + " is no living member for this machine")
    if member:
        match_role(host, member)
        approve(host, member)


def name_commands(wanted: Any) -> Any:
    """Removing what is not there would fail."""
    domain = wanted.get("domain")
    if domain and domain != "none":
        yield "set the domain " + domain, ["domain", "set", domain]
    elif domain and ask("domain")["domain"]:
        yield "remove the domain", ["domain", "remove"]
    for alias, member in wanted.get("aliases", {}).items():
        if member:
            yield "give {} the alias {}".format(member, alias), ["name", "add", alias, "--to", member]
        elif alias.lower().split(".")[0] in [each["name"] for each in ask("name")["names"] if each.get("member")]:
            yield "remove the alias " + alias, ["name", "remove", alias]
    for zone, servers in wanted.get("dns", {}).items():
        if servers:
            yield "send the queries for {} to {}".format(zone, ", ".join(servers)), ["dns", "add", zone] + servers
        elif (zone.rstrip(".") or ".") in [each["domain"] for each in ask("dns")["domains"]]:
            yield "remove the DNS servers for " + zone, ["dns", "remove", zone]


def match_names(wanted: Any) -> None:
    """Previews all first, so that a mistake in one stops them before any is signed."""
    for text, words in [each for each in name_commands(wanted) if ask(*each[1], "--dry-run")["changes"]]:
        change(text, *words)


def match_rules(wanted: Any, me: Any) -> None:
    if role_of(me) != "owner":  # an admin would sign them too, as rules that bind only the hosts which it has invited
        raise Refusal("only an owner can sign the network's rules. Name one as weft_founder")
    checked = run("weft", "--instance", options.instance, "rules", "check", "--json", "-", stdin=wanted["rules"])
    plan = json.loads(checked.stdout or "{}")
    if "version" not in plan:
        raise Refusal(checked.stderr.strip())
    elif plan["changed"]:
        flags = {"--dry-run": options.dry_run, "--override": options.override}
        flags["--if-nobody-gains"] = wanted["rulesIfNobodyGains"]
        flags["--if-version={}".format(wanted["rulesIfVersion"])] = wanted["rulesIfVersion"]
        weft("rules", "apply", "-", "--yes", *[flag for flag in flags if flags[flag]], stdin=wanted["rules"])
        report["changes"] += ["apply the rules"] + [each["text"] for each in plan["changes"]]
        report["warnings"] += plan["warnings"]


def match_network(wanted: Any) -> None:
    if wanted.get("prune"):
        raise Refusal(CANNOT_PRUNE)
    members, claimed = current(), [host.get("id") for host in wanted["hosts"]]
    asked = [host for host in wanted["hosts"] if not host.get("unasked")]
    for host in asked:
        attempt(host["name"], match_member, host, members, claimed)
    for member in members:
        is_listed = member["id"] in claimed or member["name"] in [host["name"] for host in wanted["hosts"]]
        if not (is_listed or member["self"] or member.get("ephemeralSeconds")):
            report["unlisted"].append("the member " + named(member))
    firm = len(report["differences"])
    attempt("the names", match_names, wanted)
    if wanted.get("rules"):
        attempt("the rules", match_rules, wanted, next(member for member in members if member["self"]))
    # They may name a host that has yet to join.
    if options.dry_run and any(not host.get("absent") and not host["id"] for host in asked):
        report["warnings"] += [
            "Unless the joins mend it, this will fail: " + each for each in report["differences"][firm:]
        ]
        del report["differences"][firm:]


def main() -> None:
    commands = {"host": match_host, "invite": match_invite, "network": match_network, "forget": forget}
    parser = argparse.ArgumentParser()
    parser.add_argument("instance")
    parser.add_argument("command", choices=commands)
    for flag in ("--json", "--dry-run", "--override"):
        parser.add_argument(flag, action="store_true")
    parser.add_argument("--valid")
    parser.add_argument("--wait", type=lambda text: int(text.rstrip("s")))
    parser.parse_args(namespace=options)
    wanted, end = json.load(sys.stdin), time.monotonic() + (options.wait or 0)
    while True:
        report.update(unlisted=[], pending=[], differences=[])
        if options.dry_run:
            report.update(changes=[], warnings=[])
        attempt("this machine", commands[options.command], wanted)
        if options.wait is None or not report["pending"]:
            break
        elif time.monotonic() >= end:
            report.update(differences=report["differences"] + report["pending"], pending=[])
            break
        time.sleep(PAUSE_SECONDS)
    json.dump(dict(report, changed=bool(report["changes"])), sys.stdout)
    sys.exit(1 if report["differences"] else 0)


if __name__ == "__main__":
    main()
