package dev.praetor.server.endpoint.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.query.IndexedPreparedQueries;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.query.PreparedQuerySpecificRequest;
import dev.praetor.model.query.QueryTemplateOptions;
import dev.praetor.model.query.ServiceQueryBuilder;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Validation, permissions and addressing by name for writes of prepared queries. */
final class PreparedQueryWriteTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";

    private final TestServer server = new TestServer(
            new AclSettings(true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1)));

    @AfterEach
    void close() {
        server.close();
    }

    private static PreparedQueryBuilder query(String id, String name, String service) {
        return new PreparedQueryBuilder()
                .id(id)
                .name(name)
                .service(new ServiceQueryBuilder().service(service).build());
    }

    private static PreparedQueryBuilder template(String name, String regexp, String service) {
        return query("", name, service)
                .template(new QueryTemplateOptions(QueryTemplateOptions.NAME_PREFIX_MATCH, regexp, false));
    }

    private TestServer.Call<String> write(String operation, PreparedQueryBuilder query, String token) {
        return server.start(
                QueryMethods.APPLY, new PreparedQueryRequest("", operation, query.build(), new WriteRequest(token)));
    }

    private TestServer.Call<IndexedPreparedQueries> read(String idOrName, String token) {
        return server.start(
                QueryMethods.GET,
                new PreparedQuerySpecificRequest(
                        "", idOrName, new QueryOptionsBuilder().token(token).build()));
    }

    private String token(String rules) {
        WriteRequest root = new WriteRequest(ROOT);
        ACLPolicy policy = server.call(
                AclMethods.POLICY_SET,
                new ACLPolicySetRequest(
                        new ACLPolicyBuilder().name("team").rules(rules).build(), "", root));
        ACLToken token = new ACLTokenBuilder()
                .policies(List.of(new ACLLink(policy.id(), "")))
                .build();
        return server.call(AclMethods.TOKEN_SET, new ACLTokenSetRequest(token, true, "", root))
                .secretId();
    }

    @Test
    void rejectsBadTemplatesBeforeTheyReachTheLog() {
        long index = server.node.consensus().snapshot().index();

        assertThat(write("create", template("a", "(a*)".repeat(3_000) + "b", "web"), ROOT)
                        .error())
                .contains("too many capturing groups");
        assertThat(write("create", template("a".repeat(1_000), "", "${name.full}".repeat(30_000)), ROOT)
                        .error())
                .contains("Template is too large");
        assertThat(write("create", template("a", "(", "web"), ROOT).error())
                .isEqualTo("raft apply failed: failed compiling template: Bad Regexp: error parsing regexp: missing"
                        + " closing ): `(`");
        assertThat(server.node.consensus().snapshot().index()).isEqualTo(index);
    }

    @Test
    void readsReplacesAndDeletesByName() {
        String id = write("create", query("", "main-db", "db"), ROOT).value();

        assertThat(write("update", query("Main-DB", "main-db", "postgres"), ROOT)
                        .value())
                .isEqualTo(id);
        assertThat(read("main-db", ROOT).value().queries()).singleElement().satisfies(query -> {
            assertThat(query.id()).isEqualTo(id);
            assertThat(query.service().service()).isEqualTo("postgres");
        });
        assertThat(write("delete", query("main-db", "", ""), ROOT).value()).isEqualTo(id);
        assertThat(read(id, ROOT).error()).isEqualTo("Query not found");
    }

    @Test
    void deletesATemplateOnlyByItsExactName() {
        String id = write("create", template("geo", "", "db"), ROOT).value();

        assertThat(write("delete", query("geo-eu", "", ""), ROOT).failed()).isTrue();
        assertThat(write("delete", query("", "", ""), ROOT).failed()).isTrue();
        assertThat(read(id, ROOT).value().queries()).hasSize(1);
    }

    @Test
    void needsPermissionOnTheStoredQueryInAnyLetterCase() {
        String id = write("create", query("", "db", "db"), ROOT).value();
        String team = token("query_prefix \"\" { policy = \"write\" } query \"db\" { policy = \"deny\" }");

        for (String target : List.of(id, id.toUpperCase(Locale.ROOT), "db", "DB")) {
            assertThat(write("update", query(target, "DB", "other"), team).error())
                    .startsWith("Permission denied");
            assertThat(write("delete", query(target, "mine", ""), team).error()).startsWith("Permission denied");
            assertThat(read(target, team).error()).startsWith("Permission denied");
        }
        assertThat(write("create", query("", "DB", "other"), team).error()).contains("aliases an existing query name");
        assertThat(read(id, ROOT).value().queries().getFirst().service().service())
                .isEqualTo("db");
    }
}
