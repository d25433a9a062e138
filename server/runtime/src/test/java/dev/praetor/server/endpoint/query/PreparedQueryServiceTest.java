package dev.praetor.server.endpoint.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteRequestBuilder;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.query.PreparedQuerySpecificRequest;
import dev.praetor.model.query.QueryFailoverOptions;
import dev.praetor.model.query.QueryFailoverTarget;
import dev.praetor.model.query.QueryTemplateOptions;
import dev.praetor.model.query.ServiceQueryBuilder;
import dev.praetor.model.request.QuerySource;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.TestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** semantics.md section 9, through the router. */
class PreparedQueryServiceTest {

    private final TestServer server = new TestServer();

    @BeforeEach
    void registerInstances() {
        register("n1", "passing", "v1", "Stable");
        register("n2", "warning", "v2");
        register("n3", "critical", "v3");
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void register(String node, String status, String... tags) {
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node(node)
                        .address("10.0.0." + node.charAt(1))
                        .nodeMeta(Map.of("node", node))
                        .service(new NodeServiceBuilder()
                                .service("web")
                                .tags(List.of(tags))
                                .meta(Map.of("service", node))
                                .build())
                        .check(new HealthCheckBuilder()
                                .checkId("c")
                                .name("c")
                                .status(status)
                                .serviceId("web")
                                .build())
                        .build());
    }

    private static ServiceQueryBuilder web() {
        return new ServiceQueryBuilder().service("web");
    }

    private String create(String name, ServiceQueryBuilder service) {
        return apply(
                PreparedQueryRequest.CREATE,
                new PreparedQueryBuilder().name(name).service(service.build()).build());
    }

    private String apply(String operation, PreparedQuery query) {
        return server.call(QueryMethods.APPLY, new PreparedQueryRequest("", operation, query, TestServer.NO_TOKEN));
    }

    private static PreparedQueryExecuteRequestBuilder request(String name) {
        return new PreparedQueryExecuteRequestBuilder()
                .queryIdOrName(name)
                .agent(new QuerySource("dc1", "", TestServer.NODE, "", false, ""));
    }

    private PreparedQueryExecuteResponse execute(PreparedQueryExecuteRequest request) {
        return server.call(QueryMethods.EXECUTE, request);
    }

    private List<String> matchingNodes(ServiceQueryBuilder service) {
        String id = create("found", service);
        List<String> nodes = nodes(execute(request(id).build()));
        apply(PreparedQueryRequest.DELETE, new PreparedQueryBuilder().id(id).build());
        return nodes;
    }

    private static List<String> nodes(PreparedQueryExecuteResponse response) {
        return Objects.requireNonNull(response.nodes()).stream()
                .map(CheckServiceNode::node)
                .map(node -> Objects.requireNonNull(node).node())
                .toList();
    }

    @Test
    void filtersInstances() {
        assertThat(matchingNodes(web())).containsExactlyInAnyOrder("n1", "n2");
        assertThat(matchingNodes(web().onlyPassing(true))).containsExactly("n1");
        assertThat(matchingNodes(web().ignoreCheckIds(List.of("c")))).hasSize(3);
        assertThat(matchingNodes(web().tags(List.of("V1", "stable")))).containsExactly("n1");
        assertThat(matchingNodes(web().tags(List.of("v1", "v2")))).isEmpty();
        assertThat(matchingNodes(web().tags(List.of("!V1")))).containsExactly("n2");
        assertThat(matchingNodes(web().nodeMeta(Map.of("node", "n2")))).containsExactly("n2");
        assertThat(matchingNodes(web().serviceMeta(Map.of("service", "n1")))).containsExactly("n1");
        assertThat(matchingNodes(web().connect(true))).isEmpty();
    }

    @Test
    void putsTheNamedNodeFirst() {
        create("q", web().near("n2"));
        register("n4", "passing");
        for (int round = 0; round < 20; round++) {
            assertThat(nodes(execute(request("q").build()))).startsWith("n2").hasSize(3);
            assertThat(nodes(execute(request("q")
                            .source(new QuerySource("dc1", "", "n4", "", false, ""))
                            .limit(1)
                            .build())))
                    .containsExactly("n4");
            assertThat(nodes(execute(request("q")
                            .source(new QuerySource("", "", "_ip", "", false, "10.0.0.1"))
                            .build())))
                    .startsWith("n1");
        }
    }

    /** Shared encodings do not preserve order, so only randomly ordered responses can use them. */
    @Test
    void randomlyOrderedResponsesShareEncodings() {
        create("q", web());
        create("near", web().near("n2"));
        encodings(request("q")); // A result that is requested only once is not cached.
        assertThat(encodings(request("q"))).isEqualTo(encodings(request("q"))).isNotEqualTo(Encodings.NONE);
        assertThat(encodings(request("q").limit(1))).isEqualTo(Encodings.NONE);
        assertThat(encodings(request("near"))).isEqualTo(Encodings.NONE);
    }

    private Encodings encodings(PreparedQueryExecuteRequestBuilder request) {
        List<Encodings> encodings = new ArrayList<>();
        server.node
                .router()
                .call(QueryMethods.EXECUTE, request.build(), Caller.SELF)
                .map(RpcResponse::encodings)
                .whenDone(outcome -> encodings.add(((Outcome.Success<Encodings>) outcome).value()));
        return encodings.getFirst();
    }

    @Test
    void failsOverWithoutLocalInstances() {
        ServiceQueryBuilder noInstances = new ServiceQueryBuilder()
                .service("none")
                .failover(new QueryFailoverOptions(
                        0, null, List.of(new QueryFailoverTarget("p1", ""), new QueryFailoverTarget("p2", ""))));
        create("q", noInstances);
        PreparedQueryExecuteResponse response = execute(request("q").build());
        assertThat(response.nodes()).isEmpty();
        assertThat(response.failovers()).isEqualTo(2);
        assertThat(response.peerName()).isEqualTo("p2");
        assertThat(response.datacenter()).isEmpty();
    }

    @Test
    void resolvesTemplatesByNameOnly() {
        PreparedQuery template = new PreparedQueryBuilder()
                .name("find-")
                .template(new QueryTemplateOptions(QueryTemplateOptions.NAME_PREFIX_MATCH, "", false))
                .service(new ServiceQueryBuilder().service("${name.suffix}").build())
                .build();
        String id = apply(PreparedQueryRequest.CREATE, template);
        assertThat(nodes(execute(request("find-web").build()))).hasSize(2);
        assertThat(server.call(QueryMethods.EXPLAIN, request("find-db").build())
                        .query()
                        .service()
                        .service())
                .isEqualTo("db");
        assertThat(server.rejection(QueryMethods.EXECUTE, request(id).build()))
                .isEqualTo("prepared query templates can only be resolved up by name, not by ID");
        assertThat(server.rejection(QueryMethods.EXECUTE, request("other").build()))
                .isEqualTo("Query not found");
    }

    @Test
    void readingAMissingQueryFails() {
        String id = create("q", web());
        PreparedQuerySpecificRequest read = new PreparedQuerySpecificRequest("", id, TestServer.DEFAULT);
        assertThat(server.call(QueryMethods.GET, read).queries()).hasSize(1);
        apply(PreparedQueryRequest.DELETE, new PreparedQueryBuilder().id(id).build());
        assertThat(server.rejection(QueryMethods.GET, read)).isEqualTo("Query not found");
        assertThat(server.rejection(QueryMethods.GET, new PreparedQuerySpecificRequest("", "q", TestServer.DEFAULT)))
                .isEqualTo("failed prepared query lookup: index error: UUID must be 36 characters");
    }
}
