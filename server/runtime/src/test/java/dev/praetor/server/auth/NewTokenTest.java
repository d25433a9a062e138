package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A token works on a follower that applies the log later than the leader acknowledges it. */
class NewTokenTest {

    @Test
    void staleReadsWaitForTheToken() {
        try (TestCluster cluster = new TestCluster(3)) {
            cluster.acl = new AclSettings(
                    true,
                    false,
                    "extend-cache",
                    false,
                    AclServer.ROOT,
                    UnaryOperator.identity(),
                    Duration.ofMinutes(1));
            TestServer leader = cluster.start(0);
            cluster.start(1);
            TestServer follower = cluster.start(2);
            leader.advance(TestCluster.ELECTION);
            cluster.delay(2);
            String secret = leader.call(
                            AclMethods.TOKEN_SET,
                            new ACLTokenSetRequest(
                                    new ACLTokenBuilder().build(), true, "", new WriteRequest(AclServer.ROOT)))
                    .secretId();

            var keys = follower.start(KvMethods.LIST, new KeyRequest("", Bytes.EMPTY, stale(secret)));
            var self = follower.start(
                    AclMethods.TOKEN_READ,
                    new ACLTokenGetRequest(secret, ACLTokenGetRequest.SECRET, false, "", stale(secret)));
            assertThat(follower.rejection(KvMethods.LIST, new KeyRequest("", Bytes.EMPTY, stale("unknown"))))
                    .isEqualTo("ACL not found");
            assertThat(keys.isDone()).isFalse();

            cluster.resume(2);
            follower.advance(Duration.ofMillis(100));
            assertThat(keys.failed()).isFalse();
            assertThat(self.value().token().secretId()).isEqualTo(secret);
        }
    }

    private static QueryOptions stale(String secret) {
        return new QueryOptionsBuilder().token(secret).allowStale(true).build();
    }
}
