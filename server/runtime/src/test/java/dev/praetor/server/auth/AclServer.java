package dev.praetor.server.auth;

import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** An in-memory server that denies by default. Requests are written as JSON with single quotes. Not thread-safe. */
final class AclServer implements AutoCloseable {

    static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";

    final TestServer server = new TestServer(
            new AclSettings(true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1)));
    private int policies;

    <Q, R> TestServer.Call<R> start(Method<Q, R> method, String secret, String members) {
        String json =
                ("{'Token': '" + secret + "'" + (members.isEmpty() ? "" : ", ") + members + "}").replace('\'', '"');
        Q zero = method.requestCodec().zero();
        return server.start(
                method,
                JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), method.requestCodec(), JsonMode.STRICT, zero));
    }

    <Q, R> R call(Method<Q, R> method, String secret, String members) {
        return start(method, secret, members).value();
    }

    <Q, R> R asRoot(Method<Q, R> method, String members) {
        return call(method, ROOT, members);
    }

    TxnResponse txn(String secret, String... operations) {
        return call(TxnMethods.APPLY, secret, "'Ops': [" + String.join(",", operations) + "]");
    }

    ACLPolicy policy(String rules) {
        return write(new ACLPolicyBuilder()
                .name("policy-" + policies++)
                .rules(rules.replace('\'', '"'))
                .build());
    }

    ACLPolicy write(ACLPolicy policy) {
        return server.call(AclMethods.POLICY_SET, new ACLPolicySetRequest(policy, "", new WriteRequest(ROOT)));
    }

    /** Creates a token from the members of its JSON object. */
    ACLToken token(String members) {
        return asRoot(AclMethods.TOKEN_SET, "'Create': true, 'ACLToken': {" + members + "}");
    }

    /** The secret of a new token with these rules. */
    String secret(String rules) {
        return token("'Policies': [{'ID': '" + policy(rules).id() + "'}]").secretId();
    }

    StateSnapshot state() {
        return server.node.consensus().snapshot();
    }

    @Override
    public void close() {
        server.close();
    }
}
