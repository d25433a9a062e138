package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.acl.RemoteACLAuthorizationRequest;
import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.KeyListRequest;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** ACL enforcement on a running server, including during blocking queries. */
class EnforcementTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final WriteRequest AS_ROOT = new WriteRequest(ROOT);

    private final TestServer server = new TestServer(
            new AclSettings(true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1)));

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void deniesReadsWithoutAValidToken() {
        assertThat(server.rejection(KvMethods.GET, read("a", "", 0)))
                .isEqualTo(
                        "Permission denied: anonymous token lacks permission 'key:read' on \"a\". The anonymous token"
                                + " is used implicitly when a request does not specify a token.");
        assertThat(server.rejection(KvMethods.GET, read("a", "nobody's", 0))).isEqualTo("ACL not found");
    }

    @Test
    void enforcesTheTokensPolicy() {
        ACLToken token = token(policy("a", "key \"a\" { policy = \"write\" } key_prefix \"b/\" { policy = \"read\" }"));
        assertThat(put("a", token.secretId())).isTrue();
        assertThat(server.rejection(KvMethods.APPLY, write("b/1", token.secretId())))
                .isEqualTo("Permission denied: token with AccessorID '" + token.accessorId()
                        + "' lacks permission 'key:write' on \"b/1\"");
        assertThat(server.call(KvMethods.GET, read("a", token.secretId(), 0)).entries())
                .hasSize(1);
    }

    @Test
    void listsOmitUnreadableKeys() {
        put("a/1", ROOT);
        put("a/2", ROOT);
        put("b/1", ROOT);
        ACLToken token = token(policy("a", "key \"a/2\" { policy = \"read\" }"));
        IndexedDirEntries filtered = server.call(KvMethods.LIST, read("", token.secretId(), 0));
        assertThat(filtered.entries()).extracting(entry -> entry.key().utf8()).containsExactly("a/2");
        assertThat(filtered.meta().resultsFilteredByAcls()).isTrue();
        IndexedDirEntries all = server.call(KvMethods.LIST, read("", ROOT, 0));
        assertThat(all.entries()).hasSize(3);
        assertThat(all.meta().resultsFilteredByAcls()).isFalse();
        assertThat(server.call(KvMethods.LIST, read("", "", 0)).meta().resultsFilteredByAcls())
                .as("not reported to anonymous callers")
                .isFalse();
        KeyListRequest names = new KeyListRequest("", Bytes.EMPTY, Bytes.of("/"), options(token.secretId(), 0));
        assertThat(server.call(KvMethods.LIST_KEYS, names).keys()).containsExactly(Bytes.of("a/"));
    }

    @Test
    void blockingQueryFailsWhenItsTokenIsDeleted() {
        ACLToken token = token(policy("a", "key \"a\" { policy = \"write\" }"));
        put("a", ROOT);
        var waiting = server.start(KvMethods.GET, read("a", token.secretId(), index()));
        assertThat(waiting.isDone()).isFalse();
        server.call(AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(token.accessorId(), "", AS_ROOT));
        assertThat(waiting.error()).isEqualTo("ACL not found");
    }

    @Test
    void blockingQueryFailsWhenItsTokenExpires() {
        ACLToken token = server.call(
                AclMethods.TOKEN_SET,
                new ACLTokenSetRequest(
                        links(policy("a", "key \"a\" { policy = \"write\" }"))
                                .expirationTtl(Duration.ofMinutes(2))
                                .build(),
                        true,
                        "",
                        AS_ROOT));
        put("a", ROOT);
        var waiting = server.start(KvMethods.GET, read("a", token.secretId(), index()));
        server.advance(Duration.ofSeconds(115));
        assertThat(waiting.isDone()).isFalse();
        server.advance(Duration.ofSeconds(7));
        assertThat(waiting.error()).isEqualTo("ACL not found");
    }

    @Test
    void blockingQueryReturnsWhenPermissionsChange() {
        put("a/1", ROOT);
        put("a/2", ROOT);
        ACLPolicy policy = policy("a", "key \"a/1\" { policy = \"read\" }");
        ACLToken token = token(policy);
        var waiting = server.start(KvMethods.LIST, read("a/", token.secretId(), index()));
        var untouched = server.start(KvMethods.LIST, read("a/", ROOT, index()));
        assertThat(waiting.isDone()).isFalse();
        write(ACLPolicyBuilder.from(policy)
                .rules("key_prefix \"a/\" { policy = \"read\" }")
                .build());
        assertThat(waiting.value().entries()).hasSize(2);
        assertThat(untouched.isDone())
                .as("a query whose permissions are unchanged")
                .isFalse();
    }

    @Test
    void sharedQueryIsFilteredPerToken() {
        put("a/1", ROOT);
        put("a/2", ROOT);
        ACLToken first = token(policy("first", "key \"a/1\" { policy = \"read\" }"));
        ACLToken second = token(policy("second", "key \"a/2\" { policy = \"read\" }"));
        long index = index();
        var firstQuery = server.start(KvMethods.LIST, read("a/", first.secretId(), index));
        var secondQuery = server.start(KvMethods.LIST, read("a/", second.secretId(), index));
        put("a/3", ROOT);
        assertThat(firstQuery.value().entries())
                .extracting(entry -> entry.key().utf8())
                .containsExactly("a/1");
        assertThat(secondQuery.value().entries())
                .extracting(entry -> entry.key().utf8())
                .containsExactly("a/2");
    }

    @Test
    void authorizeReportsTheTokensPermissions() {
        String secret = token(policy(
                        "most", "key_prefix \"a/\" { policy = \"write\" } key \"a/locked\" { policy = \"read\" }"))
                .secretId();

        assertThat(isAllowed(secret, "write", "a/")).isTrue();
        assertThat(isAllowed(secret, "write-prefix", "a/")).isFalse();
        assertThat(isAllowed(secret, "write-prefix", "a/free")).isTrue();
        assertThat(isAllowed(secret, "list", "a/")).isTrue();
        assertThat(isAllowed(secret, "read", "b")).isFalse();
        assertThat(isAllowed(secret, "write", "")).isFalse();
        assertThat(isAllowed(secret, "write-any", "")).isTrue();
        String reader =
                token(policy("reader", "key_prefix \"\" { policy = \"read\" }")).secretId();
        assertThat(isAllowed(reader, "write-any", "")).isFalse();
    }

    private boolean isAllowed(String secret, String access, String key) {
        List<ACLAuthorizationRequest> request = List.of(new ACLAuthorizationRequest("key", key, access));
        return server.call(AclMethods.AUTHORIZE, new RemoteACLAuthorizationRequest("", request, options(secret, 0)))
                .getFirst()
                .allow();
    }

    private long index() {
        return server.call(KvMethods.LIST, read("", ROOT, 0)).meta().index();
    }

    private ACLPolicy policy(String name, String rules) {
        return write(new ACLPolicyBuilder().name(name).rules(rules).build());
    }

    private ACLPolicy write(ACLPolicy policy) {
        return server.call(AclMethods.POLICY_SET, new ACLPolicySetRequest(policy, "", AS_ROOT));
    }

    private ACLToken token(ACLPolicy policy) {
        return server.call(
                AclMethods.TOKEN_SET, new ACLTokenSetRequest(links(policy).build(), true, "", AS_ROOT));
    }

    private static ACLTokenBuilder links(ACLPolicy policy) {
        return new ACLTokenBuilder().policies(List.of(new ACLLink(policy.id(), "")));
    }

    private boolean put(String key, String token) {
        server.call(KvMethods.APPLY, write(key, token));
        return true;
    }

    private static KVSRequest write(String key, String token) {
        return new KVSRequest(
                "", "set", new DirEntryBuilder().key(Bytes.of(key)).build(), new WriteRequest(token));
    }

    private static KeyRequest read(String key, String token, long index) {
        return new KeyRequest("", Bytes.of(key), options(token, index));
    }

    private static QueryOptions options(String token, long index) {
        return new QueryOptionsBuilder().token(token).minQueryIndex(index).build();
    }
}
