package dev.praetor.server.endpoint.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestServer;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.Builtin;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class AclInitializerTest {

    private static final String SEED = "aaaaaaaa-0000-0000-0000-000000000001";
    private static final String CONFIGURED = "aaaaaaaa-0000-0000-0000-000000000002";

    /** The seed is still there after a crash between storing the token and deleting the file. */
    @Test
    void laterLeaderRecreatesTheConfiguredTokenButNotTheOneFromInit() {
        AclSettings settings = new AclSettings(
                true,
                false,
                "extend-cache",
                false,
                CONFIGURED,
                UnaryOperator.identity(),
                Duration.ofMinutes(1),
                () -> SEED);
        try (TestServer server = new TestServer(settings)) {
            Consensus consensus = server.node.consensus();
            List<ACLToken> created = managementTokens(consensus);
            assertThat(created).map(ACLToken::secretId).containsExactlyInAnyOrder(SEED, CONFIGURED);
            ACLTokenBatchDeleteRequest deletion = new ACLTokenBatchDeleteRequest(
                    created.stream().map(ACLToken::accessorId).toList());
            consensus.apply(new Command(MessageType.ACL_TOKEN_DELETE, deletion), Consensus.ANY_TERM);

            new AclInitializer(consensus, settings, server.clock)
                    .start(consensus.leadership().term());

            assertThat(managementTokens(consensus)).map(ACLToken::secretId).containsExactly(CONFIGURED);
        }
    }

    private static List<ACLToken> managementTokens(Consensus consensus) {
        return consensus.snapshot().table(AclTables.TOKENS).rows().prefix(new byte[0]).toList().stream()
                .filter(token -> !token.accessorId().equals(Builtin.ANONYMOUS_ACCESSOR))
                .toList();
    }
}
