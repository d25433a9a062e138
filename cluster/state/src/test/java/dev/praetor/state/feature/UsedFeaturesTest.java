package dev.praetor.state.feature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Machine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.system.SystemMetadata;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class UsedFeaturesTest {

    private static Machine using(String feature) {
        Machine machine = new Machine();
        machine.apply(MessageType.SYSTEM_METADATA, UsedFeatures.store(new Feature(feature)));
        return machine;
    }

    private static void putMetadata(Machine machine, String key) {
        SystemMetadataEntry entry = new SystemMetadataEntry(key, "value", new RaftIndex(0, 0));
        machine.apply(
                MessageType.SYSTEM_METADATA,
                new SystemMetadataRequest("", SystemMetadataRequest.UPSERT, entry, new WriteRequest("")));
    }

    /** Returns the state of a user snapshot, with one character for each byte. */
    private static String save(Machine machine) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StateStreamWriter.write(machine.snapshot(), out);
        return out.toString(StandardCharsets.ISO_8859_1);
    }

    private static void restore(Machine machine, String state) throws IOException {
        RestoreSteps steps =
                new RestoreSteps("id", new ByteArrayInputStream(state.getBytes(StandardCharsets.ISO_8859_1)));
        for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
            assertThat(machine.apply(MessageType.RESTORE, step)).isNull();
        }
    }

    @Test
    void matchesWholeNames() {
        Machine machine = using("history");
        assertThat(UsedFeatures.contains(machine.snapshot(), new Feature("history")))
                .isTrue();
        assertThat(UsedFeatures.contains(machine.snapshot(), new Feature("hist")))
                .isFalse();
    }

    @Test
    void userSnapshotOmitsThemButNoOtherMetadata() throws IOException {
        Machine machine = using("history");
        putMetadata(machine, "praetor/other");
        assertThat(save(machine)).contains("praetor/other").doesNotContain("praetor/feature/");
    }

    @Test
    void restoreKeepsTheCurrentOnesAndImportsNone() throws IOException {
        Machine source = new Machine();
        putMetadata(source, "praetor/other");
        putMetadata(source, "praetor/replace/ttl");
        Machine target = using("history");

        restore(target, save(source).replace("praetor/replace/", "praetor/feature/"));

        assertThat(SystemMetadata.get(target.snapshot(), "praetor/other")).isNotNull();
        assertThat(UsedFeatures.names(target.snapshot())).containsExactly("history");
    }
}
