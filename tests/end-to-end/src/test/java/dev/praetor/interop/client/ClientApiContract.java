package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.praetor.client.Acl;
import dev.praetor.client.AclPolicy;
import dev.praetor.client.AclToken;
import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.Check;
import dev.praetor.client.CheckResult;
import dev.praetor.client.ConfigEntries;
import dev.praetor.client.ConfigEntry;
import dev.praetor.client.Configuration;
import dev.praetor.client.Event;
import dev.praetor.client.Health;
import dev.praetor.client.Instance;
import dev.praetor.client.InstanceHealth;
import dev.praetor.client.Key;
import dev.praetor.client.Lookup;
import dev.praetor.client.Metrics;
import dev.praetor.client.Node;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.PreparedQuery;
import dev.praetor.client.RawResponse;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import dev.praetor.client.Services;
import dev.praetor.client.Watch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Contract tests for discovery, checks, configuration and the administrative APIs of the Java client. */
abstract class ClientApiContract extends SecuredAgentContract {
    record Flags(boolean darkMode, int maxConnections, List<String> regions) {}

    record Server(String node, boolean leader) {}

    record Raft(List<Server> servers) {}

    private static final Flags DEFAULTS = new Flags(false, 1, List.of());

    private Registration register(String name, String id, String... tags) {
        Service service = Service.named(name).id(id).port(80).meta("id", id);
        for (String tag : tags) {
            service = service.tag(tag);
        }
        return admin.services().register(service);
    }

    @Test
    void listsServicesNodesAndUnhealthyInstances() {
        register("report", "report-up", "v1");
        admin.services()
                .register(Service.named("report")
                        .id("report-down")
                        .port(81)
                        .check(Check.heartbeat(() -> false).named("queue")));

        Node node = admin.nodes().list().get(0);
        assertThat(node.name()).isEqualTo("interop");
        assertThat(node.datacenter()).isEqualTo("dc1");
        assertThat(node.meta()).containsEntry("zone", "a");
        assertThat(admin.services().list()).containsEntry("report", Set.of("v1"));
        List<InstanceHealth> all = admin.services().health("report");
        assertThat(admin.services().all())
                .containsKey("consul")
                .hasEntrySatisfying(
                        "report",
                        instances -> assertThat(instances)
                                .extracting(InstanceHealth::instance)
                                .isEqualTo(all.stream()
                                        .map(InstanceHealth::instance)
                                        .toList()));
        assertThat(all)
                .extracting(
                        each -> each.instance().id(),
                        InstanceHealth::status,
                        each -> each.node().name())
                .containsExactly(
                        tuple("report-up", Health.PASSING, "interop"),
                        tuple("report-down", Health.CRITICAL, "interop"));
        assertThat(all.get(1).checks())
                .extracting(CheckResult::name, CheckResult::status, CheckResult::serviceId)
                .containsExactly(
                        tuple("Serf Health Status", Health.PASSING, ""),
                        tuple("queue", Health.CRITICAL, "report-down"));
        assertThat(admin.nodes().checks("interop")).containsAll(all.get(1).checks());
    }

    @Test
    void tagsAndFiltersApplyToLookupsWatchesAndBalancers() {
        register("shop", "shop-1", "v1", "eu");
        register("shop", "shop-2", "v2", "eu");
        register("shop", "shop-3", "v2", "us");
        Services services = admin.stale().services();
        Lookup v2 = Lookup.service("shop").tag("v2");

        assertThat(services.instances(v2.tag("eu"))).extracting(Instance::id).containsExactly("shop-2");
        Lookup filtered = v2.filter("Service.Meta.id != \"shop-2\"").filter("Node.Meta.zone == a");
        try (Watch<List<Instance>> watch = services.watch(filtered);
                Balancer balancer = services.balancer(filtered, Balancing.ROUND_ROBIN)) {
            assertThat(List.of(balancer.next(), balancer.next()))
                    .extracting(Instance::id)
                    .containsOnly("shop-3");
            register("shop", "shop-4", "v2");
            eventually(
                    () -> assertThat(watch.current()).extracting(Instance::id).containsExactly("shop-3", "shop-4"));
        }
        assertThatExceptionOfType(RefusedException.class).isThrownBy(() -> services.instances(v2.filter("Nothing ==")));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> services.instances(v2.filter("Nothing == 1")))
                .withMessageContaining("Nothing");
    }

    @Test
    void weightsFollowTheStatus() {
        Check warning = Check.script("sh", "-c", "exit 1").option("Status", "warning");
        Service service = Service.named("weighted").port(80);
        admin.services().register(service.id("w1").weights(9, 2));
        admin.services().register(service.id("w2").weights(9, 2).check(warning));
        admin.services().register(service.id("w3").weights(9, 0).check(warning));

        assertThat(admin.services().instances("weighted"))
                .extracting(Instance::id)
                .containsExactly("w1");
        assertThat(admin.services().instances(Lookup.service("weighted").includeWarning()))
                .extracting(Instance::id, Instance::weight)
                .containsExactly(tuple("w1", 9), tuple("w2", 2));
    }

    @Test
    void deregistersByIdWhoeverRegistered() {
        admin.request("PUT", "/v1/agent/service/register", "{\"Name\":\"leftover\",\"ID\":\"foreign\"}");
        register("leftover", "mine");

        assertThat(admin.services().deregister("foreign")).isTrue();
        assertThat(admin.services().deregister("mine")).isTrue();
        assertThat(admin.services().deregister("mine")).isFalse();
        assertThat(admin.services().health("leftover")).isEmpty();
        assertThatThrownBy(() -> admin.datacenter("dc2").services().deregister("mine"))
                .hasMessageContaining("dc2");
    }

    @Test
    void maintenanceRemovesInstancesFromDiscovery() {
        register("repair", "repair-1");
        try (Watch<List<InstanceHealth>> health = admin.services().watchHealth(Lookup.service("repair"))) {
            admin.services().enableMaintenance("repair-1", "disk & fan");
            eventually(() -> assertThat(health.current().get(0).checks())
                    .extracting(CheckResult::status, CheckResult::output)
                    .contains(tuple(Health.MAINTENANCE, "disk & fan")));
            assertThat(admin.services().instances("repair")).isEmpty();
            admin.services().disableMaintenance("repair-1");
            eventually(() -> assertThat(health.current().get(0).status()).isEqualTo(Health.PASSING));

            admin.nodes().enableMaintenance("interop", "");
            eventually(() -> assertThat(health.current().get(0).status()).isEqualTo(Health.MAINTENANCE));
        } finally {
            admin.nodes().disableMaintenance("interop");
        }
        eventually(() -> assertThat(admin.services().instances("repair")).hasSize(1));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> admin.services().enableMaintenance("repair", ""))
                .withMessageContaining("service ID");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> admin.nodes().enableMaintenance("elsewhere", ""))
                .withMessageContaining("elsewhere");
    }

    @Test
    void agentRunsEveryCheckType() throws IOException {
        register("aliased", "aliased");
        try (GrpcEcho grpc = new GrpcEcho("checked")) {
            Map<String, Check> passing = Map.of(
                    "http",
                            Check.http("v1/status/leader")
                                    .timeout(Duration.ofSeconds(30))
                                    .option("Method", "GET"),
                    "url", Check.http(agent.url() + "/v1/status/leader"),
                    "tcp", Check.tcp(),
                    "h2ping", Check.h2ping().at("127.0.0.1", grpc.port()),
                    "script", Check.script("true"),
                    "alias", Check.alias("aliased"));
            // These fail in ways that show how the agent connected: no health service, or no TLS on that port.
            Map<String, Check> failing = Map.of(
                    "Unimplemented", Check.grpc("orders").at("127.0.0.1", grpc.port()),
                    "https://", Check.http("/").tls());
            Service service = Service.named("checked").port(agent.httpPort());
            passing.forEach(
                    (id, check) -> admin.services().register(service.id(id).check(check.every(Duration.ofSeconds(1)))));
            eventually(() -> assertThat(admin.services().instances("checked"))
                    .extracting(Instance::id)
                    .containsExactlyInAnyOrderElementsOf(passing.keySet()));
            failing.forEach((output, check) -> {
                admin.services().register(service.id("failing").check(check.every(Duration.ofSeconds(1))));
                eventually(() -> assertThat(admin.request("GET", "/v1/agent/health/service/id/failing")
                                .text())
                        .containsIgnoringCase(output));
                admin.services().deregister("failing");
            });
            passing.keySet().forEach(admin.services()::deregister);
        }
        Service others = Service.named("others")
                .id("others")
                .port(agent.httpPort())
                .check(Check.udp())
                .check(Check.tcp().tls());
        try (Registration registered = admin.services().register(others)) {
            assertThat(admin.request("GET", "/v1/health/checks/" + registered.id())
                            .text())
                    .containsPattern("\"Type\": ?\"udp\"");
        }
    }

    @Test
    void listenerReceivesOnlyNewEvents() throws InterruptedException {
        Event old = admin.events().fire("deploy", "1.0");
        eventually(() -> assertThat(admin.events().list("deploy")).containsExactly(old));
        BlockingQueue<Event> received = new LinkedBlockingQueue<>();
        Watch<List<Event>> listening = admin.events().listen("deploy", received::add);

        admin.events().fire("other", "");
        Event first = admin.events().fire("deploy", "1.1 \u00e4");
        assertThat(next(received)).isEqualTo(first).extracting(Event::payload).isEqualTo("1.1 \u00e4");
        Event second = admin.events().fire("deploy", "");
        assertThat(next(received)).isEqualTo(second);
        listening.close();
    }

    @Test
    void managesAndExecutesPreparedQueries() {
        register("search", "search-1", "v1");
        register("search", "search-2", "v2");
        PreparedQuery v2 = PreparedQuery.of("find", Lookup.service("search").tag("v2"), "dc2");

        String id = admin.queries().put(PreparedQuery.of("find", Lookup.service("search")));
        assertThat(admin.queries().execute("find")).hasSize(2);
        assertThat(admin.queries().put(v2)).isEqualTo(id);
        assertThat(admin.queries().list()).containsExactly(v2);
        assertThat(admin.queries().execute(id))
                .extracting(each -> each.instance().id())
                .containsExactly("search-2");

        admin.queries().delete("find");
        admin.queries().delete("find");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> admin.queries().execute("find"))
                .withMessageContaining("Query not found");
    }

    @Test
    void managesConfigEntries() {
        ConfigEntries entries = admin.configEntries();
        entries.put(ConfigEntry.of("service-defaults", "cart", Map.of("Protocol", "http")));
        ConfigEntry seen = entries.get("service-defaults", "cart").orElseThrow();

        assertThat(entries.replace(seen.with("Protocol", "grpc"))).isTrue();
        assertThat(entries.replace(seen.with("Protocol", "tcp"))).isFalse();
        assertThat(entries.list("service-defaults"))
                .extracting(ConfigEntry::name, each -> each.fields().get("Protocol"))
                .containsExactly(tuple("cart", "grpc"));
        entries.delete("service-defaults", "cart");
        assertThat(entries.get("service-defaults", "cart")).isEmpty();

        entries.put(ConfigEntry.of("mesh", "mesh", Map.of()));
        assertThat(entries.replace(entries.get("mesh", "mesh").orElseThrow().with("Meta", Map.of("a", "b"))))
                .isTrue();
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> entries.list("nonsense"))
                .withMessageContaining("invalid config entry kind");
    }

    @Test
    void managesPoliciesAndTokens() {
        Acl acl = admin.acl();
        AclPolicy created = acl.putPolicy("managed", "operator = \"read\"");
        AclPolicy updated = acl.putPolicy("managed", "operator = \"write\"");
        assertThat(updated).isEqualTo(new AclPolicy(created.id(), "managed", "", "operator = \"write\""));
        assertThat(acl.policy("managed")).contains(updated);
        assertThat(acl.policyNames()).contains("managed", "global-management");

        AclToken token = acl.createToken("temporary", Duration.ofHours(1), "managed");
        assertThat(token.expiration()).isPresent();
        assertThat(token.toString()).doesNotContain(token.secretId());
        assertThat(acl.token(token.accessorId())).contains(token);
        assertThat(acl.tokens()).contains(token, acl.self());
        assertThat(acl.setPolicies(token.accessorId()))
                .isEqualTo(
                        new AclToken(token.accessorId(), token.secretId(), "temporary", List.of(), token.expiration()));

        for (int i = 0; i < 2; i++) {
            acl.deleteToken(token.accessorId());
            acl.deletePolicy("managed");
        }
        assertThat(acl.token(token.accessorId())).isEmpty();
        assertThat(acl.policy("managed")).isEmpty();
        assertThatExceptionOfType(RefusedException.class).isThrownBy(() -> acl.putPolicy("broken", "key {"));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> acl.createToken("", "missing"))
                .withMessageContaining("No such ACL policy");
    }

    @Test
    void rawRequestReturnsAnyStatus() {
        assertThat(admin.request("GET", "/v1/operator/raft/configuration")
                        .json(Raft.class)
                        .servers())
                .containsExactly(new Server("interop", true));
        assertThat(admin.request("PUT", "/v1/kv/raw", new byte[] {0, -1}).json(Boolean.class))
                .isTrue();
        RawResponse value = admin.request("GET", "/v1/kv/raw?raw");
        assertThat(value.body()).containsExactly(0, -1);
        assertThat(value.headers()).containsKey("x-consul-index");
        assertThat(admin.request("GET", "/v1/kv/absent").status()).isEqualTo(404);
        assertThat(admin.datacenter("nowhere").request("GET", "/v1/kv/raw").status())
                .isEqualTo(500);
        assertThatIllegalArgumentException().isThrownBy(() -> admin.request("GET", "/v1/kv/a b\r\n"));
    }

    @Test
    void bindsOtherSpellingsYamlAndCommaSeparatedLists() {
        admin.keys()
                .putAll(Map.of(
                        "spelling/keys/dark_mode", "true",
                        "spelling/keys/max-connections", "7",
                        "spelling/keys/REGIONS", "eu, us",
                        "spelling/json", "{\"dark_mode\":true,\"max-connections\":7,\"regions\":[\"eu\",\"us\"]}",
                        "spelling/yaml", "dark_mode: true\nmax-connections: 7 # per node\nregions:\n  - eu\n  - us\n"));
        Configuration configuration = admin.configuration("spelling");
        Flags expected = new Flags(true, 7, List.of("eu", "us"));

        for (String path : List.of("keys", "json", "yaml")) {
            assertThat(configuration.bind(path, DEFAULTS).current()).isEqualTo(expected);
            assertThat(configuration.get(path + "/maxConnections", 1)).isEqualTo(7);
            assertThat(configuration.get(path + "/regions", List.<String>of())).containsExactly("eu", "us");
        }
        assertThat(admin.configuration("spelling/keys").bind("", DEFAULTS).current())
                .isEqualTo(expected);
        assertThat(admin.keys().get(Key.json("spelling/json", Flags.class))).contains(expected);
        assertThat(admin.keys()
                        .get(Key.json("spelling/json", Map.class))
                        .orElseThrow()
                        .get("dark_mode"))
                .isEqualTo(true);

        assertThat(configuration.get("timeout", Duration.ZERO)).isZero();
        admin.keys().put("spelling/timeout", "5s");
        eventually(() -> assertThat(configuration.get("timeout", Duration.ZERO)).hasSeconds(5));
    }

    @Test
    void misspelledKeyDoesNotRestoreADefault() throws InterruptedException {
        admin.keys().put("typo/flags/max-connections", "7");
        BlockingQueue<PraetorException> problems = new LinkedBlockingQueue<>();
        Watch<Flags> flags = admin.configuration("typo").bind("flags", DEFAULTS).onProblem(problems::add);
        assertThat(flags.current().maxConnections()).isEqualTo(7);

        admin.keys().putAll(Map.of("typo/flags/max-conections", "8", "typo/flags/darkMode", "true"));
        assertThat(next(problems)).hasMessageContaining("ignoring unknown keys [max-conections]");
        assertThat(flags.current()).isEqualTo(new Flags(true, 7, List.of()));

        admin.keys().delete("typo/flags/max-connections");
        assertThat(next(problems)).hasMessageContaining("[maxConnections] would revert to the default");
        assertThat(flags.current().maxConnections()).isEqualTo(7);

        admin.keys().delete("typo/flags/max-conections");
        eventually(() -> assertThat(flags.current().maxConnections()).isEqualTo(1));
    }

    @Test
    void reportsMetricsWithoutNamesInEndpoints() {
        List<String> events = new CopyOnWriteArrayList<>();
        Metrics metrics = new Metrics() {
            @Override
            public void requestCompleted(String method, String endpoint, int status, Duration duration) {
                events.add(method + " " + endpoint + " " + status);
                throw new IllegalStateException("a failing listener must not affect the call");
            }

            @Override
            public void watchUpdated(String watch) {
                events.add("updated " + watch);
            }

            @Override
            public void watchFailed(String watch) {
                events.add("failed " + watch);
            }

            @Override
            public void lockAcquired(String key, Duration waited) {
                events.add("acquired " + key);
            }

            @Override
            public void lockEnded(String key, Duration held, boolean lost) {
                events.add((lost ? "lost " : "released ") + key);
            }
        };
        try (PraetorClient client =
                agent.builder().token(SecuredAgent.ROOT_TOKEN).metrics(metrics).build()) {
            client.keys().put("measured", "1");
            client.keys().watch("measured").current();
            client.datacenter("nowhere").services().watch("measured");
            client.locks().acquire("measured/a").close();
            admin.request(
                    "PUT",
                    "/v1/session/destroy/"
                            + client.locks().acquire("measured/b").session());

            eventually(() -> assertThat(events)
                    .contains(
                            "PUT /v1/kv 200",
                            "PUT /v1/session/create 200",
                            "updated kv/measured",
                            "failed health/service/measured")
                    .containsOnlyOnce("acquired measured/a", "released measured/a", "lost measured/b"));
        }
        assertThat(events)
                .doesNotContain("released measured/b")
                .noneMatch(event -> event.contains(SecuredAgent.ROOT_TOKEN));
    }
}
