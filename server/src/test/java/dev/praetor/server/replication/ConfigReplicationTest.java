package dev.praetor.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ExportedServicesConfigEntry;
import dev.praetor.model.config.entry.ExportedServicesConfigEntryBuilder;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.server.RunToCompletion;
import dev.praetor.server.TestServer;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.config.ListConfigEntries;
import dev.praetor.state.feature.UsedFeatures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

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
                    LeaderObserver.NONE),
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
        assertThat(UsedFeatures.names(secondary.node.consensus().snapshot())).isEmpty();

        primary.call(
                ConfigMethods.APPLY_BATCH,
                ConfigBatchRequest.command(List.of(
                        ConfigBatchRequest.upsert(service("web", "http")),
                        ConfigBatchRequest.upsert(service("api", "http")))));
        secondary.advance(Duration.ofSeconds(2));

        assertThat(entries(secondary)).containsExactly("api http", "web http", "service-resolver");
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
