package dev.praetor.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ExportedServicesConfigEntry;
import dev.praetor.model.config.entry.ExportedServicesConfigEntryBuilder;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.server.RunToCompletion;
import dev.praetor.server.TestServer;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.ListConfigEntries;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replication of config entries to a secondary datacenter: semantics.md 11.12, 12.9. */
class ConfigReplicationTest {

    private final TestServer primary = new TestServer();
    private final TestServer secondary = new TestServer();
    private final Replicator<ConfigEntry, ConfigEntry> replicator = new Replicator<>(
            new ReplicatedConfigEntries(TestServer.DATACENTER, secondary.node.consensus()::snapshot),
            new ReplicationTools(
                    new PrimarySettings("dc2", TestServer.DATACENTER, false, () -> "", AclTtls.DEFAULT),
                    new Primary() {
                        @Override
                        public <Q, R> Reply<R> call(Method<Q, R> method, Q request) {
                            return primary.node
                                    .router()
                                    .call(method, request, Caller.SELF)
                                    .map(RpcResponse::value);
                        }
                    },
                    secondary.node.consensus(),
                    secondary.clock,
                    secondary.timers,
                    new RunToCompletion(),
                    LeaderObserver.NONE,
                    new ReplicationFailures(),
                    new FailingEntries(secondary.clock, () -> true)),
            false,
            Pacing::standard,
            RoundObserver.NONE);

    @AfterEach
    void close() {
        replicator.stop();
        secondary.close();
        primary.close();
    }

    private static ConfigEntry service(String name, String protocol) {
        return new ServiceConfigEntryBuilder()
                .kind(ServiceConfigEntry.KIND)
                .name(name)
                .protocol(protocol)
                .build();
    }

    private static void write(TestServer server, ConfigEntry entry) {
        server.call(
                ConfigMethods.APPLY, new ConfigEntryRequest("", ConfigEntryRequest.UPSERT, entry, TestServer.NO_TOKEN));
    }

    private static List<String> entries(TestServer server) {
        return new ListConfigEntries("")
                .run(server.node.consensus().snapshot()).value().stream()
                        .map(entry -> entry instanceof ServiceConfigEntry service
                                ? service.name() + " " + service.protocol()
                                : entry.kind())
                        .toList();
    }

    @Test
    void replicatesCreatesUpdatesAndDeletes() {
        write(primary, service("web", "http"));
        replicator.start(secondary.node.consensus().leadership().term());
        secondary.advance(Duration.ofSeconds(1));
        assertThat(entries(secondary)).containsExactly("web http");
        write(primary, service("web", "grpc"));
        write(primary, service("api", "http"));
        secondary.advance(Duration.ofSeconds(2));
        assertThat(entries(secondary)).containsExactly("api http", "web grpc");
        primary.call(
                ConfigMethods.DELETE,
                new ConfigEntryRequest("", ConfigEntryRequest.DELETE, service("web", ""), TestServer.NO_TOKEN));
        secondary.advance(Duration.ofSeconds(2));
        assertThat(entries(secondary)).containsExactly("api http");
    }

    @Test
    void replicatesEntriesThatAreValidOnlyTogether() {
        write(
                primary,
                EntryReader.read(
                        Map.of("Kind", "service-resolver", "Name", "web", "Redirect", Map.of("Service", "api"))));
        write(primary, service("web", "tcp"));
        replicator.start(secondary.node.consensus().leadership().term());
        secondary.advance(Duration.ofSeconds(1));

        primary.call(
                ConfigMethods.APPLY_BATCH,
                ConfigBatchRequest.command(List.of(
                        ConfigBatchRequest.upsert(service("web", "http")),
                        ConfigBatchRequest.upsert(service("api", "http")))));
        secondary.advance(Duration.ofSeconds(2));

        assertThat(entries(secondary)).containsExactly("api http", "web http", "service-resolver");
    }

    /** No entry can be deleted first, because the other service would then have another protocol. */
    @Test
    void replicatesDeletionsThatAreValidOnlyTogether() {
        ConfigEntry redirect = EntryReader.read(
                Map.of("Kind", "service-resolver", "Name", "web", "Redirect", Map.of("Service", "api")));
        List<ConfigEntry> defaults = List.of(service("web", "http"), service("api", "http"));
        defaults.forEach(entry -> write(primary, entry));
        write(primary, redirect);
        replicateOnce();

        delete(redirect);
        defaults.forEach(this::delete);
        write(primary, redirect);
        replicateOnce();

        assertThat(entries(secondary)).containsExactly("service-resolver");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replicatesPermissiveModeThatCanNoLongerBeEnabled(boolean keepsMeshEntry) {
        write(primary, EntryReader.read(Map.of("Kind", "mesh", "AllowEnablingPermissiveMutualTLS", true)));
        write(
                primary,
                EntryReader.read(Map.of("Kind", "service-defaults", "Name", "web", "MutualTLSMode", "permissive")));
        ConfigEntry forbidding = EntryReader.read(Map.of("Kind", "mesh"));
        write(primary, forbidding);
        if (!keepsMeshEntry) {
            delete(forbidding);
        }

        replicateOnce();

        assertThat(withoutIndexes(secondary)).hasSize(keepsMeshEntry ? 2 : 1).isEqualTo(withoutIndexes(primary));
    }

    /** A round of this size is not tried first, and the mesh entry is written after the service defaults. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replicatesHundredsOfPermissiveServices(boolean stillAllowed) {
        write(primary, EntryReader.read(Map.of("Kind", "mesh", "AllowEnablingPermissiveMutualTLS", true)));
        for (int i = 0; i < 300; i++) {
            write(
                    primary,
                    EntryReader.read(
                            Map.of("Kind", "service-defaults", "Name", "web" + i, "MutualTLSMode", "permissive")));
        }
        write(primary, EntryReader.read(Map.of("Kind", "mesh", "AllowEnablingPermissiveMutualTLS", stillAllowed)));

        replicateOnce();

        assertThat(withoutIndexes(secondary)).hasSize(301).isEqualTo(withoutIndexes(primary));
    }

    /** Consul computes other hashes, and its older releases have none. */
    @ParameterizedTest
    @ValueSource(longs = {0, 42})
    void doesNotRewriteAnEntryWithAForeignHash(long hash) {
        ConfigEntry foreign = service("web", "http").withHashAndIndex(hash, new RaftIndex(0, 0));
        primary.node
                .consensus()
                .apply(new Command(MessageType.CONFIG_ENTRY, ConfigBatchRequest.upsert(foreign)), Consensus.ANY_TERM);
        replicator.start(secondary.node.consensus().leadership().term());
        secondary.advance(Duration.ofSeconds(1));
        ConfigEntry replica = stored(secondary).getFirst();

        write(primary, service("zoo", "http"));
        secondary.advance(Duration.ofSeconds(2));

        assertThat(stored(secondary)).hasSize(2).first().isEqualTo(replica);
    }

    private void replicateOnce() {
        replicator.start(secondary.node.consensus().leadership().term());
        secondary.advance(Duration.ofMillis(500));
        replicator.stop();
    }

    private void delete(ConfigEntry entry) {
        primary.call(
                ConfigMethods.DELETE,
                new ConfigEntryRequest("", ConfigEntryRequest.DELETE, entry, TestServer.NO_TOKEN));
    }

    private static List<ConfigEntry> stored(TestServer server) {
        return new ListConfigEntries("").run(server.node.consensus().snapshot()).value();
    }

    private static List<ConfigEntry> withoutIndexes(TestServer server) {
        return stored(server).stream()
                .map(entry -> entry.withHashAndIndex(entry.hash(), new RaftIndex(0, 0)))
                .toList();
    }

    /** Applying the entries one at a time would take ten seconds. */
    @Test
    void replicatesThousandEntriesWithinASecond() {
        List<String> expected = new ArrayList<>();
        for (int number = 1000; number < 2000; number++) {
            write(primary, service("web-" + number, "http"));
            expected.add("web-" + number + " http");
        }
        replicator.start(secondary.node.consensus().leadership().term());
        secondary.advance(Duration.ofSeconds(1));
        assertThat(entries(secondary)).isEqualTo(expected);
    }

    @Test
    void doesNotReplicateExportedServices() {
        ConfigEntry exported = new ExportedServicesConfigEntryBuilder()
                .kind(ExportedServicesConfigEntry.KIND)
                .name("default")
                .build();
        write(primary, exported);
        write(primary, service("web", "http"));
        replicator.start(secondary.node.consensus().leadership().term());
        secondary.advance(Duration.ofSeconds(1));
        assertThat(entries(secondary)).containsExactly("web http");
    }
}
