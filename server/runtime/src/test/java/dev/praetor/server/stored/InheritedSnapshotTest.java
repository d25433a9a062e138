package dev.praetor.server.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.ACLAuthorizationResponse;
import dev.praetor.model.acl.RemoteACLAuthorizationRequest;
import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.server.TestServer;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.server.snapshot.RestoreProposals;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Restores a state that Consul 1.15.4 wrote and 1.21.4 inherited. {@code InheritedStateTest} in {@code interop} lists
 * its contents and creates the file. Its keys and tokens protect nothing.
 */
class InheritedSnapshotTest {
    private static final String ROOT_TOKEN = "11111111-1111-1111-1111-111111111111";
    private static final String APP_TOKEN = "22222222-2222-2222-2222-222222222222";

    @Test
    void everyObjectStaysUsable() throws IOException {
        AclSettings acl = new AclSettings(
                true, false, "deny", false, ROOT_TOKEN, UnaryOperator.identity(), Duration.ofMinutes(1));
        try (TestServer server = new TestServer(acl);
                InputStream archive = Objects.requireNonNull(getClass().getResourceAsStream("inherited.snap"))) {
            Consensus consensus = server.node.consensus();
            RestoreProposals proposals =
                    new RestoreProposals(consensus, consensus.leadership().term());
            ArchiveReader.read(archive, state -> proposals.restore("test", state));

            assertThat(new StoredObjects(
                                    new StoredObjects.Host(ConnectSettings.DEFAULT, true), ProxySettingsValidator.NONE)
                            .check(consensus.snapshot())
                            .findings())
                    .extracting(Finding::message)
                    .containsExactly("Review policy \"repeats\" (a restriction has no effect: a deny in"
                            + " \"root.operator\" is ignored, because the field is set again)");
            assertThat(consensus
                            .snapshot()
                            .table(ConfigTables.ENTRIES)
                            .rows()
                            .prefix(new byte[0])
                            .toList())
                    .extracting(ConfigEntry::kind)
                    .hasSize(14)
                    .contains("bound-api-gateway", "service-router", "exported-services");
            // The token's policy sets the last two permissions twice.
            var requests = List.of(
                    new ACLAuthorizationRequest("key", "app/color", "write"),
                    new ACLAuthorizationRequest("key", "secret", "read"),
                    new ACLAuthorizationRequest("operator", "", "read"));
            var call = new RemoteACLAuthorizationRequest(
                    TestServer.DATACENTER,
                    requests,
                    new QueryOptionsBuilder().token(APP_TOKEN).build());
            assertThat(server.call(AclMethods.AUTHORIZE, call))
                    .extracting(ACLAuthorizationResponse::allow)
                    .containsExactly(true, false, true);
        }
    }
}
