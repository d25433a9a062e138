package dev.praetor.server.feature;

import static dev.praetor.server.TestEntries.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.server.TestEntries;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.config.BootstrapConfigEntries;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The switch from the chain validation of 0.7.0 to the rules of compilation. */
final class ChainRulesTest {

    private static final ConfigEntry RESOLVER = entry("service-resolver", "db", TestEntries.SUBSET_TO_PEER);
    private static final ConfigEntry HTTP = entry("proxy-defaults", "global", "'Config': {'protocol': 'http'}");

    /** Release 0.7.0 accepts this together with {@link #BACK}, although the chain does not compile. */
    private static final ConfigEntry TO_PEER =
            entry("service-resolver", "a", "'Redirect': {'Service': 'b', 'Peer': 'p'}");

    private static final ConfigEntry BACK = entry("service-resolver", "b", "'Redirect': {'Service': 'a'}");

    private static boolean write(TestServer server, ConfigEntry entry) {
        return server.call(ConfigMethods.APPLY, ConfigBatchRequest.upsert(entry));
    }

    private static boolean writeAtomically(TestServer server, ConfigEntry... entries) {
        return !server.call(
                        ConfigMethods.APPLY_BATCH,
                        ConfigBatchRequest.command(Stream.of(entries)
                                .map(ConfigBatchRequest::upsert)
                                .toList()))
                .rejected();
    }

    @Test
    void writesFollowTheRulesOfCompilation() {
        try (TestServer server = new TestServer()) {
            assertThat(write(server, TO_PEER)).isTrue();
            assertThatThrownBy(() -> write(server, BACK)).hasMessageContaining("detected circular resolver redirect");

            assertThat(write(server, RESOLVER)).isTrue();
            assertThatThrownBy(() -> write(server, BACK)).hasMessageContaining("detected circular resolver redirect");
            assertThat(writeAtomically(server, BACK)).isFalse();
        }
    }

    @Test
    void aRestoredResolverBlocksNoKindOfWrite() {
        ConfigEntry defaults = entry("service-defaults", "db", "'Protocol': 'http'");
        ConfigEntry intentions = entry(
                "service-intentions",
                "db",
                "'Sources': [{'Name': 'web', 'Permissions': [{'Action': 'deny', 'HTTP': {'PathExact': '/'}}]}]");
        ConfigEntryRequest delete =
                new ConfigEntryRequest("", ConfigEntryRequest.DELETE, defaults, TestServer.NO_TOKEN);
        List<Predicate<TestServer>> writes = List.of(
                server -> write(server, HTTP),
                server -> write(server, intentions),
                server -> writeAtomically(server, HTTP, intentions),
                server -> server.call(ConfigMethods.DELETE, delete).deleted(),
                server -> {
                    Consensus consensus = server.node.consensus();
                    new BootstrapConfigEntries(
                                    consensus,
                                    "dc1",
                                    List.of(HTTP),
                                    new FailingEntries(server.clock, () -> true).of("bootstrap"),
                                    new TaskSchedule(server.timers, Runnable::run))
                            .start(consensus.leadership().term());
                    return ConfigTables.lookup(consensus.snapshot()).proxyDefaults() != null;
                });
        for (Predicate<TestServer> write : writes) {
            try (TestServer server = new TestServer()) {
                TestRestores.restore(TestEntries.stateWith(RESOLVER, defaults), server);

                assertThat(write.test(server))
                        .as("write %d", writes.indexOf(write))
                        .isTrue();
            }
        }
    }

    @Test
    void theDefaultProtocolMayHaveAnyCase() {
        try (TestServer server = new TestServer()) {
            write(server, entry("proxy-defaults", "global", "'Config': {'Protocol': 'HTTP'}"));

            assertThat(write(server, entry("service-splitter", "db", "'Splits': [{'Weight': 100}]")))
                    .isTrue();
        }
    }

    @Test
    void aBrokenChainOfAnEarlierReleaseBlocksNoWrite() {
        try (TestServer server = new TestServer()) {
            TestRestores.restore(TestEntries.stateWith(TO_PEER, BACK), server);

            assertThat(write(server, HTTP)).isTrue();
            assertThat(write(server, RESOLVER)).isTrue();
            assertThat(writeAtomically(server, entry("proxy-defaults", "global", "'Meta': {'a': 'b'}")))
                    .isTrue();
        }
    }

    @Test
    void logEntriesFromBeforeTheFirstUseKeepTheirOutcome() {
        StateMachine machine = new StateMachine();
        long index = 0;
        for (ConfigEntry entry : List.of(RESOLVER, TO_PEER, BACK)) {
            machine.apply(++index, new Command(MessageType.CONFIG_ENTRY, ConfigBatchRequest.upsert(entry)));
        }

        assertThat(FindEntries.ofKind(machine.snapshot(), "service-resolver"))
                .extracting(ConfigEntry::name)
                .containsExactly("a", "b");
    }
}
