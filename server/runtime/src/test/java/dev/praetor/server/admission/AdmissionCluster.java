package dev.praetor.server.admission;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three in-memory servers that deny by default, with requests written as JSON members in single quotes. */
final class AdmissionCluster implements AutoCloseable {

    static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";

    final TestCluster servers;
    final TestServer leader;

    AdmissionCluster() {
        servers = new TestCluster(3);
        servers.acl = new AclSettings(
                true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1));
        leader = servers.start(0);
        servers.start(1);
        servers.start(2);
        leader.advance(TestCluster.ELECTION.multipliedBy(2));
    }

    <Q, R> TestServer.Call<R> start(Method<Q, R> method, String secret, String members) {
        byte[] json = ("{'Token': '" + secret + "', " + members + "}")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
        return leader.start(
                method,
                JsonReader.decode(
                        json,
                        method.requestCodec(),
                        JsonMode.STRICT,
                        method.requestCodec().zero()));
    }

    TestServer.Call<?> register(String secret, String members) {
        return start(
                CatalogMethods.REGISTER,
                secret,
                "'Node': 'n', 'Address': '127.0.0.1', 'SkipNodeUpdate': true, " + members);
    }

    TestServer.Call<Boolean> key(String operation, String key, String value) {
        DirEntry entry =
                new DirEntryBuilder().key(Bytes.of(key)).value(Bytes.of(value)).build();
        return leader.start(KvMethods.APPLY, new KVSRequest("", operation, entry, new WriteRequest(ROOT)));
    }

    /** Creates a token that may write only what is named {@code web}. */
    ACLToken limitedToken() {
        String rules = Stream.of("service", "node", "session", "query")
                .map(resource -> resource + " \"web\" { policy = \"write\" }\n")
                .collect(Collectors.joining());
        ACLPolicy policy = new ACLPolicyBuilder().name("web").rules(rules).build();
        leader.call(AclMethods.POLICY_SET, new ACLPolicySetRequest(policy, "", new WriteRequest(ROOT)));
        return start(AclMethods.TOKEN_SET, ROOT, "'ACLToken': {'Policies': [{'Name': 'web'}]}")
                .value();
    }

    StateSnapshot state() {
        return leader.node.consensus().snapshot();
    }

    @Override
    public void close() {
        servers.close();
    }
}
