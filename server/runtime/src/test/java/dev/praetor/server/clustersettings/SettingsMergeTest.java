package dev.praetor.server.clustersettings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.settings.Removal;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.state.settings.SettingsTable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsMergeTest {

    /**
     * A step is {@code SERVER=VALUE}, with {@code -} for no setting and {@code off} for an opt-out, or {@code !SERVER} for
     * a departure. A capital letter is a replacement with the same node ID. {@code SERVER:VALUE} is an adoption, and
     * {@code *=VALUE} a restore.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a=1 b=-                 | 1
        a=1 b=2                 | 1
        a=1 b=2 b=2 a=1         | 1
        a=1 b=- b=2 a=1         | 2
        a=1 b=1 b=2 !b a=1      | 2
        a=1 !a b=2              | 1
        a=1 !a b=2 b=-          | 1
        a=1 !a b=2 b=- b=2      | 2
        a=1 b=1 a=-             | 1
        a=1 b=1 a=- b=-         |
        a=1 b=2 a=-             | 2
        a=1 b=- !a a=-          |
        a=1 b=- !a a=2          | 2
        a=1 b=- A=-             | 1
        a=1 b=- !a A=2          | 1
        a=off b=1               | 1
        a=1 b=- b=off           | 1
        a=1 a=off               |
        a=1 b=- !a b=off        |
        a=1 !a b=off b=-        | 1
        a=1 b=- !b b=2          | 2
        a=1 b=2 !b b=3          | 3
        a=1 b=2 !b !b b=2       | 1
        a=1 b=2 !b a=2 b=-      | 2
        a=1 b=2 !b a=2 !a b=-   |
        a=1 b=off !b b=off      | 1
        a=1 a=- b=1             |
        a=1 a=- A=1             |
        a=1 a=off b=1           |
        a=1 b=1 !b a=- b=1      |
        a=1 a=- a=1             | 1
        a=1 a=- b=1 b=2         | 2
        a=- *=1                 | 1
        a=2 *=1                 | 2
        a=1 a=- *=1             |
        a=1 a=- *=1 a=2         | 2
        a=1 b:2                 | 2
        a=1 b=2 b:2 a=1         | 2
        a=1 b:2 a=3             | 3
        a=1 !a b:-              |
        a=1 b:off               |
        a=1 b:- a=1 *=1         |
        a=1 b:- b=off           |
        a=1 a=- b=1 b:1         | 1
        """)
    void onlyAnEditOrAdoptionChangesAValue(String steps, @Nullable String expected) {
        assertThat(run(steps).values()).isEqualTo(expected == null ? Map.of() : Map.of("key", expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a=- b:-             |
        a=1 a=-             | REMOVED
        a=1 a=- *=1         | NOT_RESTORED
        a=1 a=- *=1 a=- b=1 | NOT_RESTORED
        a=1 a=- *=1 a:-     | REMOVED
        a=1 a=- *=1 a=1     |
        """)
    void remembersARemovalUntilTheSettingHasAValue(String steps, @Nullable Removal expected) {
        assertThat(run(steps).removals()).isEqualTo(expected == null ? Map.of() : Map.of("key", expected));
    }

    @Test
    void restoreDoesNotAddToABlockThatWasRemoved() {
        SettingsFile empty = new SettingsFile("a", Map.of());
        StoredSettings removed = SettingsMerge.merge(
                SettingsMerge.merge(StoredSettings.NONE, new SettingsFile("a", Map.of("cleanup.x", "1"))), empty);

        StoredSettings restored = SettingsMerge.restore(removed, Map.of("cleanup.y", "2", "other.z", "3"), empty);

        assertThat(restored.values()).isEqualTo(Map.of("other.z", "3"));
        assertThat(restored.notRestored()).containsExactly("cleanup.y");
    }

    @Test
    void adoptionRemovesRestoredSettingsThatAreNotStoredYet() {
        SettingsState restored = new SettingsState(null, null, SettingsTable.formatExport(Map.of("key", "1")));
        SettingsFile empty = file("a=-");

        SettingsUpdate update =
                restored.updateTo(SettingsMerge.adopt(restored.with(empty, _ -> true), empty), _ -> true);

        assertThat(update).isNotNull();
        assertThat(update.export()).isEmpty();
        assertThat(update.settings().removals()).isEqualTo(Map.of("key", Removal.REMOVED));
    }

    /** The previous release sets a value without deleting its removal. */
    @Test
    void valueTakesPrecedenceOverAnEarlierRemoval() {
        Map<String, String> entries = new TreeMap<>(run("a=1 a=-").settings());
        entries.put("key", "2");
        StoredSettings stored = new StoredSettings(entries, List.of());

        assertThat(stored.removals()).isEmpty();
        assertThat(SettingsMerge.merge(stored, file("b=-")).settings()).isEqualTo(Map.of("key", "2"));
    }

    @Test
    void keepsNoReplacedCredentialOfADepartedServer() {
        StoredSettings stored = run("a=old-secret b=- !a b:new-secret !a");

        assertThat(stored.departedFiles())
                .singleElement()
                .satisfies(file -> assertThat(file.values().get("key")).doesNotContain("old-secret"));
        assertThat(SettingsMerge.retain(stored, List.of("b"))).isEqualTo(stored);
    }

    @Test
    void keepsTheFilesOfTheLatestDepartures() {
        StoredSettings stored = run("z=1");
        for (char server = 'a'; server <= 'j'; server++) {
            stored = SettingsMerge.retain(SettingsMerge.merge(stored, file(server + "=-")), List.of("z"));
        }

        assertThat(stored.departedFiles())
                .extracting(SettingsFile::server)
                .containsExactly("j", "i", "h", "g", "f", "e", "d", "c");
    }

    private static StoredSettings run(String steps) {
        StoredSettings stored = StoredSettings.NONE;
        for (String step : steps.split(" ", -1)) {
            if (step.startsWith("!")) {
                stored = without(stored, step.substring(1));
            } else if (step.startsWith("*")) {
                stored = SettingsMerge.restore(stored, file(step).values(), file("a=-"));
            } else {
                stored = step.contains(":")
                        ? SettingsMerge.adopt(stored, file(step))
                        : SettingsMerge.merge(stored, file(step));
            }
        }
        return stored;
    }

    private static SettingsFile file(String step) {
        String value = step.substring(2).replace("off", SettingsFile.OPT_OUT);
        return new SettingsFile(
                step.substring(0, 1).toLowerCase(Locale.ROOT),
                step.substring(0, 1),
                value.equals("-") ? Map.of() : Map.of("key", value));
    }

    private static StoredSettings without(StoredSettings stored, String server) {
        return SettingsMerge.retain(stored, List.of(server.equals("a") ? "b" : "a"));
    }

    /** The schedules {@code e1} and {@code e2} have recipients, and {@code p1} and {@code p2} have none. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a=p1 b=p1 a=e1      | e1
        a=p1 b=e1           | e1
        a=e1 b=e2           | e1
        a=p1 a=- b=e1       |
        a=e1 b=p1 b=p2      | e1
        a=e1 b=- !a b=p1    | e1
        a=e1 b=p1 b=e2      | e2
        a=e1 b=p1 a=-       |
        a=e1 b=p1 c=e2 a=-  | e2
        a=e1 b=e1 a=p1      | e1
        a=e1 b=e1 a=p1 b=p1 | p1
        a=e1 b=- !a a=p1    | p1
        a=e1 b=p1 !b b=p2   | e1
        a=e1 b:p1           | p1
        """)
    void onlyRemovingTheLastRecipientsOrAnAdoptionEndsEncryption(String steps, @Nullable String expected) {
        StoredSettings stored = StoredSettings.NONE;
        for (String step : steps.split(" ", -1)) {
            if (step.startsWith("!")) {
                stored = SettingsMerge.retain(stored, List.of(step.equals("!a") ? "b" : "a"));
            } else {
                SettingsFile file = new SettingsFile(step.substring(0, 1), schedule(step.substring(2)));
                stored = step.contains(":") ? SettingsMerge.adopt(stored, file) : SettingsMerge.merge(stored, file);
            }
        }
        assertThat(stored.values()).isEqualTo(expected == null ? Map.of() : schedule(expected));
    }

    private static Map<String, String> schedule(String name) {
        String field = name.startsWith("e") ? "recipients" : "service";
        return name.equals("-")
                ? Map.of()
                : Map.of("snapshot_agent", "{\"Snapshot\":{\"" + field + "\":[\"" + name + "\"]}}");
    }
}
