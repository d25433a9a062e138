"""Pairs accepted differences with similar bugs, which known.txt must not accept."""

import unittest
from urllib.parse import quote

import known
from calls.base import Call
from client import Response
from compare import Mismatch, compare
from difference import GUARANTEES, Difference
from history import History

KNOWN = known.load()
USER = "$secret_t0"


def put(label, body=None, rest="", **fields):
    return Call(label, "PUT", f"/v1/{label}{rest}", body, **fields)


def get(label, rest="", **fields):
    return Call(label, "GET", f"/v1/{label}{rest}", **fields)


def entry(kind, name, **fields):
    return Call("config:" + kind, "PUT", "/v1/config", {"Kind": kind, "Name": name, **fields})


def register(token="root", **fields):
    return put("catalog/register", {"Node": "n1", **fields}, token=token)


def tagged(*tags):
    return put("agent/service/register", {"Name": "web", "Tags": list(tags)})


def check(*tags):
    return {"Node": "client", "CheckID": "c1", "ServiceID": "web", "ServiceTags": list(tags)}


def ingress(*names):
    listeners = [{"Protocol": "http", "Services": [{"Name": name}]} for name in names]
    return entry("ingress-gateway", "ingress", Listeners=listeners)


class KnownTest(unittest.TestCase):
    def accepts(self, writes, call, mismatches, client_is_consul=False):
        differences = [Difference(call, each, writes, History(*writes), client_is_consul) for each in mismatches]
        self.assertTrue(differences, "the responses do not differ")
        return all(any(each.covers(difference) for each in KNOWN) for difference in differences)

    def accepts_responses(self, writes, call, *responses):
        responses = [each if isinstance(each, Response) else Response(200, each) for each in responses]
        return self.accepts(writes, call, compare(call, responses))

    def assert_accepted(self, writes, call, ours, theirs):
        """Also asserts that the opposite direction is rejected."""
        self.assertTrue(self.accepts_responses(writes, call, ours, theirs))
        self.assert_rejected(writes, call, theirs, ours)

    def assert_rejected(self, writes, call, ours, theirs):
        self.assertFalse(self.accepts_responses(writes, call, ours, theirs))

    def accepts_index(self, writes, call, ours, subject, field="ModifyIndex", client_is_consul=False):
        theirs = "moves" if ours == "stays" else "stays"
        mismatch = Mismatch(field + "-of-unchanged", ours, theirs, ((subject, subject),))
        return self.accepts(writes, call, [mismatch], client_is_consul)

    def test_valid_node_cas_must_not_be_rejected(self):
        node = {"Node": "n1", "ID": "id2"}
        cas = Call("txn-catalog", "PUT", "/v1/txn", [{"Node": {"Verb": "cas", "Node": node}}])

        def failure(reason):
            return Response(409, {"Results": None, "Errors": [{"OpIndex": 0, "What": reason}]})

        taken, stale = failure("Node name n1 is reserved by node id1"), failure("failed to set node, index is stale")
        skipped, written = ({"Results": results, "Errors": None} for results in ([], [{"Node": node}]))
        self.assert_accepted([], cas, taken, skipped)
        self.assert_rejected([], cas, stale, written)
        self.assert_rejected([], cas, stale, skipped)
        self.assert_rejected([], cas, taken, written)

    def test_check_must_not_keep_old_tags(self):
        writes, read = [tagged("v1"), tagged("v2"), tagged("v3")], get("health/checks", "/web")
        self.assert_accepted(writes, read, [check("v3")], [check("v1")])
        self.assert_rejected(writes, read, [check("v1")], [check("v3")])
        self.assert_rejected(writes, read, [check("v2")], [check("v1")])
        self.assert_accepted([tagged("v1", "v2"), tagged("v2", "v1")], read, [check("v2", "v1")], [check("v1", "v2")])

    def test_check_must_not_lose_its_tags(self):
        read = get("health/checks", "/web")
        self.assert_accepted([tagged("v1"), tagged()], read, [check()], [check("v1")])
        for lost in (check(), {**check(), "ServiceTags": None}):
            self.assert_rejected([tagged("v1"), tagged("v2")], read, [lost], [check("v1")])
            self.assert_rejected([tagged("v1"), tagged("v2")], read, [lost], [check("v2")])
            self.assert_rejected([tagged(), tagged("v2")], read, [lost], [check("v2")])

    def test_filter_must_see_current_tags(self):
        read = get("health/state", "/any?filter=" + quote("v2 in ServiceTags"))
        self.assert_accepted([tagged("v1"), tagged("v2")], read, [check("v2")], [])
        self.assert_accepted([tagged("v2"), tagged("v1")], read, [], [check("v2")])
        self.assert_rejected([tagged("v1"), tagged("v1")], read, [check("v1")], [])

    def test_destroyed_session_must_not_remain(self):
        again = put("agent/check/register", {"ID": "c1"})
        writes = [again, put("session/create", {"NodeChecks": ["c1"]}, bind="s1"), again]
        read, sessions = get("session/list"), [{"ID": "$s1", "NodeChecks": ["c1"]}]
        self.assert_accepted(writes, read, sessions, [])
        self.assert_rejected([*writes, put("session/destroy", rest="/$s1")], read, sessions, [])
        self.assert_rejected([*writes, put("agent/check/fail", rest="/c1")], read, sessions, [])
        self.assert_rejected(writes[:2], read, sessions, [])
        self.assert_rejected([*writes, put("session/create", {}, bind="s2")], read, [{"ID": "$s2"}], [])

    def test_only_consul_may_rewrite_a_check_that_is_registered_again(self):
        writes, read = [put("agent/check/register", {"ID": "c1"})] * 2, get("health/node", "/client")
        self.assertTrue(self.accepts_index(writes, read, "stays", check()))
        self.assertTrue(self.accepts_index(writes, read, "moves", check(), client_is_consul=True))
        self.assertFalse(self.accepts_index(writes, read, "moves", check()))

    def test_index_may_stay_only_for_an_empty_collection(self):
        read, web = get("health/service", "/web"), {"ID": "web", "Service": "web"}
        writes = [register(Service=web), register(Service={**web, "Tags": []})]
        self.assertTrue(self.accepts_index(writes, read, "stays", web))
        self.assertFalse(self.accepts_index(writes, read, "moves", web))
        self.assertFalse(self.accepts_index(writes, read, "stays", {"ID": "db", "Service": "db"}))

    def test_gateway_link_must_have_the_indexes_of_its_entry(self):
        read, rewritten = get("catalog/gateway-services", "/ingress"), [ingress("web"), ingress("web", "db")]
        self.assertTrue(self.accepts_index(rewritten, read, "moves", {}))
        self.assertFalse(self.accepts_index(rewritten, read, "stays", {}))
        self.assertFalse(self.accepts_index(rewritten, read, "moves", {}, "CreateIndex"))
        self.assertTrue(self.accepts_index([*rewritten, register()], read, "stays", {}))
        self.assertFalse(self.accepts_index([*rewritten, register()], read, "moves", {}))

    def test_unreadable_service_must_stay_hidden(self):
        read = get("catalog/node", "/n1", token="narrow")

        def node(identity, name):
            return {"Services": {identity: {"ID": identity, "Service": name}}}

        self.assert_accepted([], read, node("db1", "web"), {"Services": {}})
        self.assert_accepted([], read, {"Services": {}}, node("web1", "db"))
        self.assert_rejected([], read, node("db1", "db"), {"Services": {}})
        self.assert_rejected([], read, {"Services": {}}, node("web1", "web"))

    def test_registration_may_be_denied_only_for_an_unwritable_object(self):
        grant = put("acl/policy", {"Rules": 'service_prefix "web" { policy = "write" }'})
        call = register(USER, Service={"ID": "a", "Service": "web"})
        denied = Response(403, "Permission denied: 'service:write' on the existing service that the request refers to")
        self.assert_accepted([grant, register(Service={"ID": "a", "Service": "db"})], call, denied, True)
        self.assert_rejected([grant, register(Service={"ID": "a", "Service": "web-api"})], call, denied, True)
        self.assert_rejected([grant, register(Service={"ID": "b", "Service": "db"})], call, denied, True)

    def test_only_the_current_name_decides_who_may_deregister_a_check(self):
        def named(*names):
            grant = put("acl/policy", {"Rules": 'service "db" { policy = "write" }'})
            first, *later = ({"ID": "a", "Service": name} for name in names)
            checked = register(Service=first, Check={"CheckID": "c1", "ServiceID": "a"})
            return [grant, checked, *(register(Service=each) for each in later)]

        call = put("catalog/deregister", {"Node": "n1", "CheckID": "c1"}, token=USER)
        web, api = (Response(403, f"Permission denied: 'service:write' on \"{name}\"") for name in ("web", "api"))
        self.assert_accepted(named("db", "web"), call, web, True)
        self.assert_accepted(named("web", "db"), call, True, web)
        self.assert_accepted(named("api", "web"), call, web, api)
        self.assert_rejected(named("web", "web"), call, True, web)
        self.assert_rejected(named("db", "db"), call, web, True)
        self.assert_rejected(named("db", "web"), call._replace(body={"Node": "n1", "CheckID": "c2"}), web, True)

    def test_nothing_is_filtered_for_the_management_token(self):
        filtered, read = Response(200, [], filtered=True), get("catalog/service", "/web?tag=v1")
        self.assert_accepted([], read._replace(token="narrow"), filtered, [])
        self.assert_rejected([], read, filtered, [])

    def test_links_to_an_existing_policy_must_be_listed(self):
        deleted = [Call("acl/policy", "DELETE", "/v1/acl/policy/$p1")]
        self.assert_accepted(deleted, get("acl/tokens", "?policy=$p1"), [], [{"AccessorID": "$t1"}])
        self.assert_rejected(deleted, get("acl/tokens", "?policy=$p2"), [], [{"AccessorID": "$t1"}])

    def test_filter_must_see_node_meta(self):
        def read(expression):
            return get("catalog/services", "?node-meta=env:prod&filter=" + quote(expression))

        self.assert_accepted([], read('NodeMeta.env == "prod"'), {"web": ["v1"]}, {})
        self.assert_accepted([], read('NodeMeta.env != "prod"'), {}, {"web": ["v1"]})
        self.assert_accepted([], read('not (ServicePort != 80 and NodeMeta.env == "prod")'), {}, {"web": []})

    def test_written_upstream_mode_must_not_be_lost(self):
        def defaults(**mode):
            return entry("service-defaults", "web", UpstreamConfig={"Defaults": {"MeshGateway": mode}})

        inherited, read = entry("proxy-defaults", "global", MeshGateway={"Mode": "local"}), get("config")
        without, local = defaults(), defaults(Mode="local")
        self.assert_accepted([inherited, without], read, [without.body], [local.body])
        self.assert_rejected([inherited, local], read, [without.body], [local.body])

    def test_topology_must_have_the_inherited_protocol(self):
        writes = [entry("proxy-defaults", "global", Config={"protocol": "http"}), entry("service-defaults", "web")]
        read, tcp = get("internal/ui/service-topology", "/web?kind="), {"Protocol": "tcp"}
        self.assert_accepted(writes, read, {"Protocol": "http"}, tcp)
        self.assert_rejected(writes, read, {"Protocol": "grpc"}, tcp)
        self.assert_rejected([*writes, entry("service-defaults", "web", **tcp)], read, {"Protocol": "http"}, tcp)

    def test_topology_must_show_a_gateway_that_sends_traffic(self):
        read = get("internal/ui/service-topology", "/web?kind=")
        shown = {"Downstreams": [{"Kind": "ingress-gateway", "Name": "ingress", "Datacenter": "dc1"}]}
        self.assert_accepted([ingress("*")], read, {"Downstreams": []}, shown)
        http = entry("service-defaults", "web", Protocol="http")
        self.assert_rejected([ingress("*"), http], read, {"Downstreams": []}, shown)

    def test_instance_must_be_counted_once(self):
        read = get("internal/ui/gateway-services-nodes", "/ingress")
        once, twice = ([{"Name": "web", "InstanceCount": count}] for count in (1, 2))
        self.assert_accepted([ingress("web", "*")], read, once, twice)
        self.assert_rejected([ingress("web", "db")], read, once, twice)

    def test_only_the_weight_of_a_record_may_differ(self):
        writes = [Call("query", "POST", "/v1/query", {"Service": {"IgnoreCheckIDs": ["c1"]}})]
        read = Call("dns-SRV", "DNS", "main.query.consul SRV")

        def answer(weight, port):
            return {"Answer": [f"main.query.consul. 0 SRV (1, {weight}, {port}) n1.node.dc1.consul."]}

        self.assert_accepted(writes, read, answer(1, 80), answer(0, 80))
        self.assert_rejected(writes, read, answer(1, 81), answer(0, 80))

    def test_error_for_the_same_chain_must_have_the_same_wording(self):
        call = entry("proxy-defaults", "global")
        web, db = (Response(500, f'discovery chain "{name}" uses inconsistent protocols') for name in ("web", "db"))
        self.assertTrue(self.accepts_responses([], call, web, db))
        self.assert_rejected([], call, Response(500, 'chain "web" has inconsistent protocols'), web)

    def test_no_paragraph_can_accept_a_broken_guarantee(self):
        everything = known.parse("chance any\nmatch .*\npraetor .*\nconsul .*", "")
        for kind in (*GUARANTEES, "body"):
            difference = Difference(get("kv"), Mismatch(kind, 1, 2), (), History())
            self.assertEqual(everything.covers(difference), kind == "body")

    def test_paragraph_needs_a_row_and_a_direction(self):
        with self.assertRaisesRegex(ValueError, "then match, praetor and consul"):
            known.parse("row listed\nmatch GET kv body", "\n| listed")
        with self.assertRaisesRegex(ValueError, "no row of docs/internals/consul/divergence.md"):
            known.parse("row other\nmatch GET kv body\npraetor 1\nconsul 2", "\n| listed")
