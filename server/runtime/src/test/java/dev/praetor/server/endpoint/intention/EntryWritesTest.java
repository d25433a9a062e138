package dev.praetor.server.endpoint.intention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.intention.IntentionEntryEdits;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.state.config.FindIntentions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Concurrent changes to one service's intentions. */
class EntryWritesTest {

    private final TestServer server = new TestServer();
    private final Proposals proposals = new Proposals(server.node.consensus());
    private final EntryWrites writes = new EntryWrites(proposals);

    @AfterEach
    void close() {
        server.close();
    }

    private static ServiceIntentionsConfigEntry withSource(
            @Nullable ServiceIntentionsConfigEntry existing, String source) {
        return IntentionEntryEdits.withSource(
                existing,
                "db",
                new SourceIntentionBuilder().name(source).action("allow").build());
    }

    @Test
    void preservesConcurrentChanges() {
        List<Outcome<Void>> outcomes = new ArrayList<>();
        writes.change("a", "db", false, Permissions.UNLIMITED, existing -> {
                    writes.change("b", "db", false, Permissions.UNLIMITED, latest -> withSource(latest, "b"))
                            .whenDone(outcomes::add);
                    return withSource(existing, "a");
                })
                .whenDone(outcomes::add);
        assertThat(outcomes).hasSize(2).hasOnlyElementsOfType(Outcome.Success.class);
        assertThat(Objects.requireNonNull(FindIntentions.entry(proposals.state(), "db"))
                        .sources())
                .extracting(SourceIntention::name)
                .containsExactly("a", "b");
    }
}
