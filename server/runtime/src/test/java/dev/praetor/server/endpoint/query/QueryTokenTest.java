package dev.praetor.server.endpoint.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryExecuteRemoteRequest;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteRequestBuilder;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.query.ServiceQueryBuilder;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which token authorizes the execution of a prepared query. */
class QueryTokenTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final String DELETED = "aaaaaaaa-0000-4000-8000-000000000002";
    private static final WriteRequest AS_ROOT = new WriteRequest(ROOT);

    private final TestServer server = new TestServer(
            new AclSettings(true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1)));

    @BeforeEach
    void registerService() {
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node("n1")
                        .address("10.0.0.1")
                        .service(new NodeServiceBuilder().service("web").build())
                        .writeRequest(AS_ROOT)
                        .build());
    }

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ROOT, DELETED})
    void queryWithATokenIgnoresTheCallers(String caller) {
        PreparedQuery query = create(ROOT);

        assertThat(server.call(QueryMethods.EXECUTE, local(caller)).nodes()).hasSize(1);
        assertThat(server.call(QueryMethods.EXECUTE_REMOTE, remote(query, caller))
                        .nodes())
                .hasSize(1);
    }

    @Test
    void queryWithoutATokenUsesTheCallers() {
        PreparedQuery query = create("");

        assertThat(server.call(QueryMethods.EXECUTE, local(ROOT)).nodes()).hasSize(1);
        assertThat(server.call(QueryMethods.EXECUTE, local("")).nodes()).isEmpty();
        assertThat(server.rejection(QueryMethods.EXECUTE, local(DELETED))).isEqualTo("ACL not found");
        assertThat(server.call(QueryMethods.EXECUTE_REMOTE, remote(query, ROOT)).nodes())
                .hasSize(1);
        assertThat(server.call(QueryMethods.EXECUTE_REMOTE, remote(query, "")).nodes())
                .isEmpty();
        assertThat(server.rejection(QueryMethods.EXECUTE_REMOTE, remote(query, DELETED)))
                .isEqualTo("ACL not found");
    }

    @Test
    void queryWhoseTokenIsDeletedFailsForEveryCaller() {
        create(DELETED);

        assertThat(server.rejection(QueryMethods.EXECUTE, local(ROOT))).isEqualTo("ACL not found");
    }

    private PreparedQuery create(String token) {
        PreparedQuery query = new PreparedQueryBuilder()
                .name("find-web")
                .token(token)
                .service(new ServiceQueryBuilder().service("web").build())
                .build();
        server.call(QueryMethods.APPLY, new PreparedQueryRequest("", PreparedQueryRequest.CREATE, query, AS_ROOT));
        return query;
    }

    private static PreparedQueryExecuteRequest local(String token) {
        return new PreparedQueryExecuteRequestBuilder()
                .queryIdOrName("find-web")
                .options(options(token))
                .build();
    }

    private static PreparedQueryExecuteRemoteRequest remote(PreparedQuery query, String token) {
        return new PreparedQueryExecuteRemoteRequest("", query, 0, false, options(token));
    }

    private static QueryOptions options(String token) {
        return new QueryOptionsBuilder().token(token).build();
    }
}
