package dev.praetor.server.endpoint.intention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.IntentionHTTPHeaderPermission;
import dev.praetor.model.config.intention.IntentionHTTPPermission;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.config.rule.PermissionCheck;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionEntryEdits;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.TestEntries;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.state.config.FindIntentions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Covers permissions for which Envoy would reject a listener. */
class InvalidPermissionsTest {
    private final TestServer server = new TestServer();
    private final Proposals proposals = new Proposals(server.node.consensus());
    private final EntryWrites writes = new EntryWrites(proposals);

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void rejectsThemInConfigEntriesAndSingleIntentions() {
        List<IntentionPermission> invalid = List.of(
                path("/v1/(?!admin).*"),
                path("(a\\p{L}{30}){30}"),
                path("/caf\\é"),
                header("h", "("),
                header("h\n", "a"));
        for (IntentionPermission permission : invalid) {
            ConfigEntryRequest request = new ConfigEntryRequest(
                    "dc1", ConfigEntryRequest.UPSERT, entry(List.of(permission)), TestServer.NO_TOKEN);
            assertThatThrownBy(() -> server.call(ConfigMethods.APPLY, request))
                    .hasMessageContaining("source \"web\": Permissions[0].HTTP.");
            assertThatThrownBy(() -> write(new IntentionBuilder().permissions(List.of(permission))))
                    .hasMessageContaining("source \"api\": Permissions[0].HTTP.");
        }
    }

    @Test
    void acceptsLargeExpressionsThatEnvoyCompiles() {
        assertThat(PermissionCheck.error(
                        entry(List.of(path("/files/[\\p{L}\\p{N}_-]{1,255}"), header("h", "\\pL{1,128}")))))
                .isEmpty();
    }

    @Test
    void limitsTheTotalSizeOfExpressions() {
        assertThat(PermissionCheck.error(entry(Collections.nCopies(3000, path("/users/[0-9a-f]{32}/.*")))))
                .isEmpty();
        assertThat(PermissionCheck.error(entry(Collections.nCopies(30, path("\\p{L}{200}")))))
                .contains("Permissions[20]", "limit of 64 MiB");
    }

    @Test
    void aStoredOneDoesNotBlockADenyForAnotherSource() {
        ConfigEntry defaults = EntryReader.read(Map.of("Kind", "service-defaults", "Name", "db", "Protocol", "http"));
        server.call(
                ConfigMethods.APPLY,
                new ConfigEntryRequest("dc1", ConfigEntryRequest.UPSERT, defaults, TestServer.NO_TOKEN));
        writes.change("", "db", false, Permissions.UNLIMITED, _ -> entry(List.of(path("("))))
                .whenDone(_ -> {});
        write(new IntentionBuilder().action("deny"));
        assertThat(Objects.requireNonNull(FindIntentions.entry(proposals.state(), "db"))
                        .sources())
                .extracting(SourceIntention::name)
                .containsExactly("web", "api");
    }

    @Test
    void aStoredOneMayBeKeptButHidesNoNewOne() {
        ServiceIntentionsConfigEntry stored = entry(List.of(path("(")));
        TestRestores.restore(
                TestEntries.stateWith(stored, TestEntries.entry("service-defaults", "db", "'Protocol': 'http'")),
                server);
        Function<String, ConfigEntryRequest> adding = regex -> ConfigBatchRequest.upsert(IntentionEntryEdits.withSource(
                stored,
                "db",
                new SourceIntentionBuilder()
                        .name("api")
                        .permissions(List.of(path(regex)))
                        .build()));

        assertThat(server.rejection(ConfigMethods.APPLY, adding.apply("("))).startsWith("source \"api\"");
        assertThat(server.call(ConfigMethods.APPLY, adding.apply("/"))).isTrue();
        new WritesByName(writes)
                .write(
                        new IntentionBuilder()
                                .sourceName("web")
                                .destinationName("db")
                                .description("new")
                                .permissions(List.of(path("(")))
                                .build(),
                        Permissions.UNLIMITED)
                .whenDone(_ -> {});
        assertThat(Objects.requireNonNull(writes.stored("db")).sources())
                .extracting(SourceIntention::description)
                .containsExactlyInAnyOrder("new", "");
    }

    private void write(IntentionBuilder intention) {
        new WritesByName(writes)
                .write(intention.sourceName("api").destinationName("db").build(), Permissions.UNLIMITED)
                .whenDone(_ -> {});
    }

    private static ServiceIntentionsConfigEntry entry(List<IntentionPermission> permissions) {
        return IntentionEntryEdits.withSource(
                null,
                "db",
                new SourceIntentionBuilder()
                        .name("web")
                        .permissions(permissions)
                        .build());
    }

    private static IntentionPermission path(String regex) {
        return new IntentionPermission("allow", new IntentionHTTPPermission("", "", regex, null, null), null);
    }

    private static IntentionPermission header(String name, String regex) {
        IntentionHTTPHeaderPermission header =
                new IntentionHTTPHeaderPermission(name, false, "", "", "", "", regex, false, false);
        return new IntentionPermission("allow", new IntentionHTTPPermission("", "", "", List.of(header), null), null);
    }
}
