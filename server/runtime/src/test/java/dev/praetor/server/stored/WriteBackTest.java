package dev.praetor.server.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.GeneratedFile;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequest;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleBatchSetRequest;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.model.acl.ACLBindingRuleSetRequest;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.snapshot.RestoreProposals;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects that Consul stored can be written back, changed and deleted. */
final class WriteBackTest {

    private static final String ID = "11111111-1111-1111-1111-111111111111";
    private static final WriteRequest ROOT = new WriteRequest(ID);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server/runtime/src/test/resources/dev/praetor/server/stored/inherited.snap",
                "cluster/state/src/test/resources/snapshots/full-1.10.11.snap",
                "cluster/state/src/test/resources/snapshots/full-1.21.4.snap",
                "cluster/state/src/test/resources/snapshots/inherited-1.15.4.snap",
                "cluster/state/src/test/resources/snapshots/inherited-1.23.0-dev.snap",
                "server/migration/src/test/resources/replay/1.15/5.snap",
                "server/migration/src/test/resources/replay/1.21/5.snap",
                "server/migration/src/test/resources/replay/1.23/4.snap"
            })
    void everyRecordedConfigEntryStaysWritable(String file) throws IOException {
        try (TestServer server = new TestServer();
                InputStream archive = Files.newInputStream(GeneratedFile.root().resolve(file))) {
            Consensus consensus = server.node.consensus();
            RestoreProposals proposals =
                    new RestoreProposals(consensus, consensus.leadership().term());
            ArchiveReader.read(archive, state -> proposals.restore("test", state));

            assertThat(entries(server)).isNotEmpty().allSatisfy(entry -> {
                assertThat(server.call(ConfigMethods.APPLY, ConfigBatchRequest.upsert(entry)))
                        .isTrue();
                // The endpoint keeps an unchanged entry out of the log.
                assertThat(propose(server, MessageType.CONFIG_ENTRY, ConfigBatchRequest.upsert(entry))
                                .result())
                        .isEqualTo(true);
            });

            // An entry can go only after those that depend on it.
            for (int pass = entries(server).size(); pass > 0; pass--) {
                for (ConfigEntry entry : entries(server)) {
                    server.start(
                            ConfigMethods.DELETE, new ConfigEntryRequest("", ConfigEntryRequest.DELETE, entry, ROOT));
                }
            }
            assertThat(entries(server)).isEmpty();
        }
    }

    /** Omits the kind that only the leader writes. */
    private static List<ConfigEntry> entries(TestServer server) {
        return server
                .node
                .consensus()
                .snapshot()
                .table(ConfigTables.ENTRIES)
                .rows()
                .prefix(new byte[0])
                .toList()
                .stream()
                .filter(entry -> !entry.kind().equals("bound-api-gateway"))
                .toList();
    }

    private static Submission.Applied propose(TestServer server, CommandType type, Record request) {
        return new TestServer.Call<>(new Proposals(server.node.consensus())
                        .propose(type, request, "")
                        .map(Responses::unshared))
                .value();
    }

    private static TestServer withAcls() {
        return new TestServer(
                new AclSettings(true, false, "deny", false, ID, UnaryOperator.identity(), Duration.ofMinutes(1)));
    }

    @Test
    void aPolicyMayKeepItsMalformedRules() {
        try (TestServer server = withAcls()) {
            ACLPolicyBuilder policy = new ACLPolicyBuilder().id(ID).name("old").rules("operator = \"read\"\nacl =");
            propose(server, MessageType.ACL_POLICY_SET, new ACLPolicyBatchSetRequest(List.of(policy.build())));

            assertThat(server.call(
                                    AclMethods.POLICY_SET,
                                    new ACLPolicySetRequest(policy.name("new").build(), "", ROOT))
                            .name())
                    .isEqualTo("new");
            assertThat(server.rejection(
                            AclMethods.POLICY_SET,
                            new ACLPolicySetRequest(policy.rules("mesh =").build(), "", ROOT)))
                    .contains("Failed to parse ACL rules");
        }
    }

    @Test
    void aBindingRuleMayKeepItsExpression() {
        try (TestServer server = withAcls()) {
            propose(
                    server,
                    MessageType.ACL_AUTH_METHOD_SET,
                    new ACLAuthMethodBatchSetRequest(List.of(new ACLAuthMethodBuilder()
                            .name("aws")
                            .type("aws-iam")
                            .config(Map.of("BoundIAMPrincipalARNs", List.of("arn:aws:iam::123456789012:role/web")))
                            .build())));
            ACLBindingRuleBuilder rule = new ACLBindingRuleBuilder()
                    .id(ID)
                    .authMethod("aws")
                    .bindType("service")
                    .bindName("a${1+1}");
            propose(server, MessageType.ACL_BINDING_RULE_SET, new ACLBindingRuleBatchSetRequest(List.of(rule.build())));

            assertThat(set(server, rule.description("new")).value().description())
                    .isEqualTo("new");
            assertThat(set(server, rule.bindName("b${1+1}")).error()).contains("invalid BindName");
        }
    }

    private static TestServer.Call<ACLBindingRule> set(TestServer server, ACLBindingRuleBuilder rule) {
        TestServer.Call<ACLBindingRule> call =
                server.start(AclMethods.BINDING_RULE_SET, new ACLBindingRuleSetRequest(rule.build(), "", ROOT));
        await().until(call::isDone);
        return call;
    }
}
