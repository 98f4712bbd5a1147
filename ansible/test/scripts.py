"""The role's scripts, in the cases that would take too long on machines."""

import base64
import json
import sys
import unittest
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent.parent / "roles/weft/files"))
import plan  # noqa: E402
import tunnels  # noqa: E402

NETWORK = {
    **dict.fromkeys(("domain", "rulesFile", "rules", "rulesIfVersion"), ""),
    **{"founder": "boss", "prune": False, "aliases": {}, "dns": {}, "rulesIfNobodyGains": False},
    **{"range": "10.86.0.0/16", "wait": "60s", "inviteValid": "10m", "atOnce": 1},
}
WANTED = {
    **dict.fromkeys(("admin", "owner", "offersExit")),
    **{"state": "present", "member": "", "replace": False, "prune": False},
    **{"settings": [{}, {}], "routes": [], "exit": ""},
}
WIPED = {"inNetwork": False, "isInstalled": False, "hostName": "debian"}


def member(name, status="alive", id=None):
    return {"id": id or name + "-id", "name": name, "status": status, "entryTime": "2027-01-01T00:00:00Z"}


def identity(name):
    return {"inNetwork": True, "standing": "member", "networkId": "net", "nodeId": name + "-id", "nodeName": name}


def host(label, me, **wanted):
    return {"label": label, "wanted": {**WANTED, **wanted}, "identity": json.dumps(me) if me else ""}


def planned(hosts, members, note=None, **network):
    """The founder is outside the run."""
    noted = base64.b64encode(json.dumps({"network": "net", "hosts": note or {}}).encode()).decode()
    asked = {**identity("boss"), "note": noted, "view": {"members": [member("boss"), *members]}}
    wanted = {**NETWORK, "asked": json.dumps(asked), **network}
    return plan.Plan(wanted, [plan.Host(each) for each in [{"label": "boss"}, *hosts]]).result()


def revoked(result):
    return [each["name"] for each in result["network"]["hosts"] if each.get("absent") and not each.get("id")]


class Links(unittest.TestCase):
    def test_a_wiped_host_is_not_taken_for_another_with_its_host_name(self):
        hosts = [host("a", WIPED, state="absent"), {"label": "b"}]
        members = [member("web", "dead"), member("debian", "dead")]
        self.assertEqual(revoked(planned(hosts, members, {"a": "web-id", "b": "debian-id"})), ["web"])
        unsure = planned(hosts, members)
        self.assertEqual(revoked(unsure), [])
        self.assertIn("debian (debian-id), web (web-id)", unsure["doubts"]["a"])

    def test_without_a_note_the_name_in_the_inventory_counts(self):
        hosts = [host("web.example.org", None, state="absent")]
        self.assertEqual(revoked(planned(hosts, [member("web", "dead"), member("laptop", "dead")])), ["web"])

    def test_a_removal_can_be_repeated_beside_a_dead_stranger(self):
        hosts, laptop = [host("a", WIPED, state="absent")], member("debian", "dead")
        for members, note in (([member("web", "revoked")], {"a": "web-id"}), ([], {"a": None})):
            result = planned(hosts, [laptop, *members], note)
            self.assertEqual((revoked(result), result["doubts"]), ([], {}))

    def test_a_note_that_has_missed_a_successor_is_not_believed(self):
        members = [member("web", "revoked"), member("web", "dead", "second")]
        self.assertIn(
            "web (second)", planned([host("a", WIPED, state="absent")], members, {"a": "web-id"})["doubts"]["a"]
        )

    def test_a_stranger_is_not_revoked_with_its_namesake(self):
        members = [member("web", "dead"), member("web", "dead", "other")]
        result = planned([host("a", None, state="absent")], members, {"a": "web-id"})
        self.assertIn("weft revoke web-id", result["doubts"]["a"])

    def test_a_newcomer_does_not_inherit_from_another_host(self):
        hosts = [host("a", WIPED, replace=True), {"label": "b"}]
        self.assertFalse(planned(hosts, [member("debian", "revoked")], {"b": "debian-id"})["hosts"]["a"]["replace"])
        self.assertIn("same name", planned(hosts, [member("debian", "dead")], {"b": "debian-id"})["faults"][0])

    def test_weft_member_answers_the_question(self):
        for stated, expected in (("web", ["web"]), ("web-id", ["web"]), ("none", [])):
            result = planned([host("192.0.2.7", None, state="absent", member=stated)], [member("web", "dead")])
            self.assertEqual((revoked(result), result["doubts"]), (expected, {}))
        wrong = planned([host("192.0.2.7", None, state="absent", member="boss")], [member("web", "dead")])
        self.assertIn("weft_member is boss", wrong["doubts"]["192.0.2.7"])


class Values(unittest.TestCase):
    def faults(self, wanted=None, **network):
        hosts = [host("web", identity("web"), **wanted or {}), host("old", identity("old"), state="absent")]
        return planned(hosts, [member("web"), member("old")], **network)["faults"]

    def test_nothing_may_name_a_host_that_leaves(self):
        for rules in ("deny OLD.weft to web", "allow web to old:22", "expect web never reaches old", "tag a = web,old"):
            self.assertIn("line 2 of f names old", self.faults(rulesFile="f", rules="\n" + rules)[0])
        self.assertEqual(self.faults(rulesFile="f", rules="tag old = web # old\nallow tag:old to service:old"), [])
        for network in ({"aliases": {"photos": "old"}}, {"dns": {".": ["old"]}}, {"wanted": {"exit": "old"}}):
            self.assertIn("takes out of the network", self.faults(**network)[0])

    def test_bad_values_are_refused(self):
        for wanted in (
            {"exit": True},
            {"routes": "lan"},
            {"routes": [{"as": "10.0.0.0/8"}]},
            {"settings": ["a=1", {}]},
        ):
            self.assertEqual(len(self.faults(wanted)), 1, wanted)
        for network in ({"wait": 60}, {"inviteValid": 10}, {"atOnce": 0}, {"domain": "a b"}, {"rulesFile": "f"}):
            self.assertEqual(len(self.faults(**network)), 1, network)

    def test_rules_have_their_limit(self):
        self.assertEqual(self.faults(rulesFile="f", rules="#" * 49152), [])
        self.assertIn("more than 49152 bytes", self.faults(rulesFile="f", rules="#" * 49153)[0])


class OldHosts(unittest.TestCase):
    OLD = {"isInstalled": False, "inNetwork": True, "oldVersion": "0.6"}

    def test_a_host_that_cannot_be_asked_stops_the_run(self):
        for state in ("present", "absent"):
            result = planned([host("a", self.OLD, state=state)], [member("web")], prune=True)
            self.assertIn("a has Weft 0.6, which is too old", result["faults"][0])

    def test_so_does_such_a_founder_outside_the_run(self):
        self.assertIn("boss has Weft 0.6", planned([host("a", WIPED)], [], asked=json.dumps(self.OLD))["faults"][0])


class Tunnels(unittest.TestCase):
    def test_a_large_mesh_is_not_woken_as_a_whole(self):
        idle = {"status": "alive", "tunnel": {"state": "idle", "receivedBytes": 0}}
        others = {str(number): {**idle, "meshAddress": number} for number in range(30)}
        peers = {id: {"host": id, "isRequired": True} for id in others}
        with mock.patch.multiple(tunnels, members=lambda _: (member("me"), others), knock=mock.DEFAULT) as fakes:
            with mock.patch("json.load", return_value=peers), mock.patch("builtins.print") as printed:
                tunnels.main("weft", "0")
        self.assertEqual(sorted(call.args[0] for call in fakes["knock"].call_args_list), list(range(8)))
        self.assertEqual(printed.call_count, 8)


if __name__ == "__main__":
    unittest.main()
