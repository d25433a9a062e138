package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.build.AllocatedBytes;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenListStub;
import dev.praetor.model.catalog.AllHealthRequest;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.kv.KeyPageRequestBuilder;
import dev.praetor.model.request.Paging;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceDumpRequestBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.KvMethods;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A small result costs as much in a large state as in a small one. */
class SmallResultsTest {
    private static final int NODES = 10;

    private final AclServer acl = new AclServer();
    private final ACLPolicy rare = acl.policy("operator = 'read'");
    private final ACLPolicy common = acl.policy("key 'a' { policy = 'read' }");
    private final String partial = acl.secret(
            "service_prefix '' { policy = 'read' } service 'secret' { policy = 'deny' } node_prefix '' { policy ="
                    + " 'read' } node 'vault' { policy = 'deny' }");
    private int revision;

    @AfterEach
    void close() {
        acl.close();
    }

    private void register(String node, String service) {
        acl.asRoot(
                CatalogMethods.REGISTER,
                "'Node': '%s', 'Address': '127.0.0.1', 'Service': {%s}".formatted(node, service));
    }

    private void addInstances(int from, int to) {
        for (int i = from; i < to; i++) {
            acl.asRoot(CatalogMethods.REGISTER, """
                'Node': 'n%d', 'Address': '127.0.0.1', 'Service': {'ID': 'i%2$d', 'Service': 's%3$d', 'Tags': ['a']},
                'Check': {'CheckID': 'c%2$d', 'Name': 'alive', 'Status': 'passing', 'ServiceID': 'i%2$d'}
                """.formatted(i % NODES, i, i % 3));
        }
    }

    private void addTokens(int from, int to) {
        for (int i = from; i < to; i++) {
            acl.token("'Policies': [{'ID': '%s'}], 'ServiceIdentities': [{'ServiceName': 'other'}]"
                    .formatted(common.id()));
        }
    }

    /** Changes the state before each read, so that none is served from a cache. */
    private Map<String, Long> costs(Map<String, Runnable> reads) {
        Map<String, Long> costs = new HashMap<>();
        reads.forEach((name, read) -> costs.put(
                name,
                AllocatedBytes.by(
                        () -> {
                            register("n0", "'ID': 'changing', 'Service': 's1', 'Port': " + ++revision);
                            acl.policy("");
                        },
                        read)));
        return costs;
    }

    private void assertConstant(BiConsumer<Integer, Integer> fill, Map<String, Runnable> reads) {
        fill.accept(0, 200);
        Map<String, Long> small = costs(reads);
        fill.accept(200, 2000);
        assertThat(costs(reads))
                .allSatisfy((name, bytes) -> assertThat(bytes).as(name).isLessThan(small.get(name) * 2));
    }

    private HealthPage page(String secret, List<String> services, Bytes after) {
        HealthPage page = acl.server.call(
                HealthMethods.ALL,
                new AllHealthRequest(
                        "",
                        services,
                        null,
                        true,
                        new Paging(after, 5, false),
                        new QueryOptionsBuilder().token(secret).build()));
        assertThat(page.nodes()).hasSize(5);
        return page;
    }

    @Test
    void catalogReads() {
        register("vault", "'Service': 'hidden'");
        register("n1", "'Service': 'edge', 'Kind': 'mesh-gateway', 'Port': 1");
        Bytes middle = Bytes.of("s1\0n5\0");
        assertConstant(
                this::addInstances,
                Map.of(
                        "first page", () -> page(AclServer.ROOT, List.of(), Bytes.EMPTY),
                        "later page", () -> page(partial, List.of(), middle),
                        "page of a service", () -> page(AclServer.ROOT, List.of("s1"), middle),
                        "services",
                                () -> assertThat(acl.call(CatalogMethods.LIST_SERVICES, partial, "")
                                                .services())
                                        .containsKey("s1")
                                        .doesNotContainKey("hidden"),
                        "overview", () -> acl.asRoot(InternalMethods.CATALOG_OVERVIEW, ""),
                        "verdict",
                                () -> acl.server.call(
                                        InternalMethods.SERVICE_DUMP,
                                        new ServiceDumpRequestBuilder()
                                                .summary("health")
                                                .options(new QueryOptionsBuilder()
                                                        .token(partial)
                                                        .build())
                                                .build()),
                        "mesh gateways",
                                () -> assertThat(acl.asRoot(
                                                        InternalMethods.SERVICE_DUMP,
                                                        "'ServiceKind': 'mesh-gateway', 'UseServiceKind': true,"
                                                                + " 'NodesOnly': true")
                                                .nodes())
                                        .hasSize(1)));
    }

    @Test
    void tokenReads() {
        ACLToken token = acl.token(
                "'Policies': [{'ID': '%s'}], 'ServiceIdentities': [{'ServiceName': 'web'}]".formatted(rare.id()));
        assertConstant(
                this::addTokens,
                Map.of(
                        "policy",
                                () -> assertThat(tokens("'Policy': '" + rare.id() + "'"))
                                        .hasSize(1),
                        "service",
                                () -> assertThat(tokens("'ServiceName': 'web'")).hasSize(1),
                        "role",
                                () -> assertThat(tokens("'Role': '" + rare.id() + "'"))
                                        .isEmpty(),
                        "auth method",
                                () -> assertThat(tokens("'AuthMethod': 'jwt'")).isEmpty(),
                        "batch",
                                () -> assertThat(acl.asRoot(
                                                        AclMethods.TOKEN_BATCH_READ,
                                                        "'AccessorIDs': ['" + token.accessorId() + "']")
                                                .tokens())
                                        .containsExactly(token)));
    }

    private List<ACLTokenListStub> tokens(String filter) {
        return Lists.orEmpty(acl.asRoot(AclMethods.TOKEN_LIST, filter).tokens());
    }

    @Test
    void aDeletedPolicyHasNoTokens() {
        addTokens(0, 1);
        acl.asRoot(AclMethods.POLICY_DELETE, "'PolicyID': '" + common.id() + "'");
        assertThat(tokens("'Policy': '" + common.id() + "'")).isEmpty();
    }

    @Test
    void aFilteredTokenListFollowsUpdates() {
        addTokens(0, 20);
        ACLToken token = acl.token("'Policies': [{'ID': '%s'}]".formatted(rare.id()));
        assertThat(tokens("'Policy': '" + rare.id() + "'")).hasSize(1);

        acl.asRoot(
                AclMethods.TOKEN_SET,
                "'ACLToken': {'AccessorID': '%s', 'ServiceIdentities': [{'ServiceName': 'web'}]}"
                        .formatted(token.accessorId()));
        assertThat(tokens("'Policy': '" + rare.id() + "'")).isEmpty();
        assertThat(tokens("'ServiceName': 'WEB'")).hasSize(1);

        acl.asRoot(AclMethods.TOKEN_DELETE, "'TokenID': '" + token.accessorId() + "'");
        assertThat(tokens("'ServiceName': 'web'")).isEmpty();
        assertThat(tokens("'ServiceName': 'other'")).hasSize(20);
    }

    @Test
    void aPageDoesNotRevealWhereHiddenKeysAre() {
        for (String key : List.of("a/1", "a/2", "a/hidden", "a/y", "a/z", "b/1")) {
            acl.asRoot(KvMethods.APPLY, "'Op': 'set', 'DirEnt': {'Key': '" + key + "'}");
        }
        String secret = acl.secret(
                "key_prefix '' { policy = 'read' } key 'a/hidden' { policy = 'deny' } key 'b/0' { policy = 'deny' }");
        for (String after : List.of("", "a/1", "a/h", "a/i", "a/z")) {
            assertThat(isMarkedAsFiltered(secret, "a/", after)).as(after).isTrue();
        }
        assertThat(isMarkedAsFiltered(secret, "b/", "")).isFalse();
    }

    private boolean isMarkedAsFiltered(String secret, String prefix, String after) {
        return acl.server
                .call(
                        KvMethods.PAGE,
                        new KeyPageRequestBuilder()
                                .prefix(Bytes.of(prefix))
                                .paging(new Paging(Bytes.of(after), 1, false))
                                .options(new QueryOptionsBuilder().token(secret).build())
                                .build())
                .meta()
                .resultsFilteredByAcls();
    }

    @Test
    void aPageDoesNotRevealWhereHiddenInstancesAre() {
        addInstances(0, 60);
        assertThat(page(AclServer.ROOT, List.of(), Bytes.EMPTY).meta().resultsFilteredByAcls())
                .isFalse();
        assertThat(page(partial, List.of(), Bytes.EMPTY).meta().resultsFilteredByAcls())
                .isTrue();
    }

    @Test
    void servicesAreMarkedAsFilteredOnlyIfAnInstanceIsHidden() {
        addInstances(0, NODES);
        acl.asRoot(CatalogMethods.REGISTER, "'Node': 'vault', 'Address': '127.0.0.1'");
        assertThat(acl.call(CatalogMethods.LIST_SERVICES, partial, "").meta().resultsFilteredByAcls())
                .isFalse();
        register("n1", "'Service': 'secret'");
        IndexedServices listed = acl.call(CatalogMethods.LIST_SERVICES, partial, "");
        assertThat(listed.meta().resultsFilteredByAcls()).isTrue();
        assertThat(listed.services()).doesNotContainKey("secret");
    }
}
