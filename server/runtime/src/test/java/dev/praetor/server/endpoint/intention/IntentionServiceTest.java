package dev.praetor.server.endpoint.intention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.intention.IndexedIntentionMatches;
import dev.praetor.model.intention.IndexedIntentions;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionListRequest;
import dev.praetor.model.intention.IntentionMatchEntry;
import dev.praetor.model.intention.IntentionQueryCheck;
import dev.praetor.model.intention.IntentionQueryMatch;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.intention.IntentionRequest;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.settings.AwsSigner;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.Enrollment;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** semantics.md rows 12.6 and 12.7, through the router. */
class IntentionServiceTest {

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static IntentionBuilder between(String source, String destination) {
        return new IntentionBuilder().sourceName(source).destinationName(destination);
    }

    private static IntentionRequest request(String operation, IntentionBuilder intention) {
        return new IntentionRequest("", operation, intention.build(), TestServer.NO_TOKEN);
    }

    private String apply(String operation, IntentionBuilder intention) {
        return server.call(IntentionMethods.APPLY, request(operation, intention));
    }

    private String rejection(String operation, IntentionBuilder intention) {
        return server.rejection(IntentionMethods.APPLY, request(operation, intention));
    }

    private void write(Map<String, Object> entry) {
        server.call(
                ConfigMethods.APPLY,
                new ConfigEntryRequest("", ConfigEntryRequest.UPSERT, EntryReader.read(entry), TestServer.NO_TOKEN));
    }

    private List<String> all() {
        IndexedIntentions found =
                server.call(IntentionMethods.LIST, new IntentionListRequest("", false, TestServer.DEFAULT));
        return Objects.requireNonNull(found.intentions()).stream()
                .map(IntentionServiceTest::describe)
                .toList();
    }

    private static String describe(Intention intention) {
        String peer = intention.sourcePeer().isEmpty() ? "" : intention.sourcePeer() + ":";
        return peer + intention.sourceName() + " " + intention.action() + " " + intention.destinationName();
    }

    private List<SourceIntention> sources(String destination) {
        ServiceIntentionsConfigEntry entry = (ServiceIntentionsConfigEntry) server.call(
                        ConfigMethods.GET,
                        new ConfigEntryQuery(ServiceIntentionsConfigEntry.KIND, destination, "", TestServer.DEFAULT))
                .entry();
        return entry == null ? List.of() : Objects.requireNonNull(entry.sources());
    }

    private Intention get(String id) {
        return Objects.requireNonNull(server.call(
                                IntentionMethods.GET,
                                new IntentionQueryRequest("", id, null, null, null, TestServer.DEFAULT))
                        .intentions())
                .getFirst();
    }

    @Test
    void deletesTheEntryWithItsLastSource() {
        apply("upsert", between("web", "db").action("allow"));
        apply("upsert", between("*", "db").action("deny"));
        apply("upsert", between("web", "db").action("deny"));
        assertThat(all()).containsExactly("web deny db", "* deny db");
        apply("delete", between("web", "db"));
        assertThat(sources("db")).hasSize(1);
        apply("delete", between("*", "db"));
        apply("delete", between("*", "db"));
        assertThat(sources("db")).isEmpty();
    }

    @Test
    void skipsWritesThatChangeNothing() {
        apply("upsert", between("web", "db").action("allow"));
        long index = server.node.consensus().snapshot().index();
        apply("upsert", between("web", "db").action("allow"));
        assertThat(server.node.consensus().snapshot().index()).isEqualTo(index);
    }

    @Test
    void preservesPeeredSources() {
        write(Map.of(
                "Kind",
                "service-intentions",
                "Name",
                "db",
                "Sources",
                List.of(Map.of("Name", "web", "Peer", "west", "Action", "deny"))));
        apply("upsert", between("web", "db").action("allow"));
        assertThat(all()).containsExactly("web allow db", "west:web deny db");
        apply("delete", between("web", "db"));
        assertThat(all()).containsExactly("west:web deny db");
        assertThat(rejection("upsert", between("web", "db").sourcePeer("west")))
                .isEqualTo("SourcePeer field is not supported on this endpoint. Use config entries instead");
    }

    @Test
    void acceptsUnchangedMeta() {
        write(Map.of(
                "Kind",
                "service-intentions",
                "Name",
                "db",
                "Meta",
                Map.of("team", "red"),
                "Sources",
                List.of(Map.of("Name", "web", "Action", "deny"))));
        apply("upsert", between("web", "db").action("allow").meta(Map.of("team", "red")));
        assertThat(all()).containsExactly("web allow db");
        assertThat(rejection("upsert", between("web", "db").action("allow").meta(Map.of("team", "blue"))))
                .isEqualTo("Meta must not be specified, or should be unchanged during an update.");
        assertThat(rejection("upsert", between("web", "api").action("allow").meta(Map.of("team", "red"))))
                .isEqualTo("Meta must not be specified");
    }

    @Test
    void metadataOutlivesWritesByName() {
        Map<String, String> meta = Map.of("team", "shop");
        for (String source : List.of("web", "cart", "old")) {
            apply("create", between(source, "db").action("allow").meta(meta));
        }
        apply("upsert", between("billing", "db").action("deny"));
        apply("upsert", between("web", "db").action("deny"));
        apply("upsert", between("cart", "db").action("deny").meta(meta));
        apply("delete", between("old", "db"));
        assertThat(all()).containsExactlyInAnyOrder("web deny db", "cart deny db", "billing deny db");
        assertThat(sources("db")).extracting(SourceIntention::legacyMeta).containsExactly(meta, meta, null);
        write(Map.of(
                "Kind",
                "service-intentions",
                "Name",
                "db",
                "Sources",
                List.of(Map.of("Name", "web", "Action", "allow", "LegacyMeta", meta))));
        assertThat(sources("db")).extracting(SourceIntention::legacyMeta).containsExactly(meta);
    }

    @Test
    void rejectsNamesWithSurroundingWhitespace() {
        for (String operation : List.of("create", "upsert")) {
            assertThat(rejection(operation, between("web ", "db").action("deny")))
                    .isEqualTo("The service name \"web \" must not start or end with whitespace");
            assertThat(rejection(operation, between("web", "\tdb").action("deny")))
                    .endsWith("whitespace");
        }
        assertThatThrownBy(() -> write(Map.of(
                        "Kind",
                        "service-intentions",
                        "Name",
                        "db",
                        "Sources",
                        List.of(Map.of("Name", " web", "Action", "deny")))))
                .hasMessageContaining("whitespace");
        assertThat(all()).isEmpty();
    }

    @Test
    void updateByIdKeepsTheCreationTime() {
        String id = apply("create", between("web", "db").action("allow"));
        Instant created = get(id).createdAt();
        server.advance(Duration.ofSeconds(3));
        assertThat(apply("update", between("api", "db").id(id).action("deny"))).isEqualTo(id);
        assertThat(get(id))
                .returns("api", Intention::sourceName)
                .returns(created, Intention::createdAt)
                .returns(created.plusSeconds(3), Intention::updatedAt);
        assertThat(rejection("update", between("api", "other").id(id).action("deny")))
                .isEqualTo("Cannot modify Destination partition/namespace/name for an intention once it exists.");
        assertThat(rejection("create", between("api", "db").action("deny")))
                .isEqualTo("Sources[1] defines \"api\" more than once");
        assertThat(apply("delete", new IntentionBuilder().id(id))).isEqualTo(id);
        assertThat(all()).isEmpty();
        assertThat(rejection("delete", new IntentionBuilder().id(id)))
                .isEqualTo("Cannot delete non-existent intention: '" + id + "'");
    }

    @Test
    void writeByNameRemovesLegacyIds() {
        String id = apply("create", between("web", "db").action("allow"));
        apply("upsert", between("api", "db").action("allow"));
        assertThat(sources("db")).extracting(SourceIntention::legacyId).containsExactly("", "");
        assertThat(rejection("update", between("web", "db").id(id).action("deny")))
                .isEqualTo("Cannot modify non-existent intention: '" + id + "'");
        assertThat(rejection("create", between("c", "db").action("deny")))
                .isEqualTo("cannot use legacy intention API to edit intentions with a destination of \"db\""
                        + " after editing them via a service-intentions config entry");
    }

    @Test
    void reportsAllErrorsOfALegacyIntention() {
        assertThat(rejection("create", between("a*", "db").sourceType("x")))
                .isEqualTo("3 errors occurred:"
                        + "\n\t* SourceName: wildcard character '*' cannot be used with partial values"
                        + "\n\t* Action must be set to 'allow' or 'deny'"
                        + "\n\t* SourceType must be set to 'consul'\n\n");
        assertThat(rejection("create", between("a", ""))).isEqualTo("Permission denied");
        assertThat(rejection("bogus", between("a", "b"))).isEqualTo("Invalid Intention operation: bogus");
    }

    private List<List<String>> match(String type, String... services) {
        List<IntentionMatchEntry> entries = new ArrayList<>();
        for (String service : services) {
            entries.add(new IntentionMatchEntry("", "", service));
        }
        IndexedIntentionMatches found = server.call(
                IntentionMethods.MATCH,
                new IntentionQueryRequest(
                        "", "", new IntentionQueryMatch(type, entries, false), null, null, TestServer.DEFAULT));
        List<List<String>> matches = new ArrayList<>();
        for (List<Intention> match : Objects.requireNonNull(found.matches())) {
            matches.add(
                    match == null
                            ? null
                            : match.stream().map(IntentionServiceTest::describe).toList());
        }
        return matches;
    }

    @Test
    void matchesBySourceAndDestination() {
        apply("upsert", between("web", "db").action("allow"));
        apply("upsert", between("*", "db").action("deny"));
        apply("upsert", between("web", "*").action("deny"));
        assertThat(match("destination", "DB", "other"))
                .containsExactly(List.of("web allow db", "* deny db", "web deny *"), List.of("web deny *"));
        assertThat(match("source", "api", "web"))
                .containsExactly(List.of("* deny db"), List.of("web allow db", "* deny db", "web deny *"));
        apply("delete", between("web", "*"));
        assertThat(match("destination", "other")).containsExactly((List<String>) null);
    }

    private boolean check(String source, String destination) {
        return check(server, source, destination);
    }

    private static boolean check(TestServer server, String source, String destination) {
        return server.call(
                        IntentionMethods.CHECK,
                        new IntentionQueryRequest(
                                "",
                                "",
                                null,
                                new IntentionQueryCheck("", source, "", destination, "", "", "consul"),
                                null,
                                TestServer.DEFAULT))
                .allowed();
    }

    @Test
    void checkFollowsTheDefaultIntentionPolicy() {
        try (TestServer denying = new TestServer(new ConnectSettings(
                true, "", Map.of(), List.of(), "consul", false, "deny", Enrollment.NONE, AwsSigner.NONE))) {
            assertThat(check(denying, "web", "db")).isFalse();
        }
    }

    @Test
    void checksWhetherAServiceMayConnect() {
        assertThat(check("web", "db")).isTrue();
        apply("upsert", between("*", "Db").action("deny"));
        assertThat(check("web", "db")).isFalse();
        assertThat(check("web", "api")).isTrue();
    }
}
