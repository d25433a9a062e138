package dev.praetor.server.clustersettings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.StoredSettings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsMergeTest {

    /**
     * A step is {@code SERVER=VALUE}, with {@code -} for no setting and {@code off} for an opt-out, or {@code !SERVER} for
     * a departure. A capital letter is a replacement with the same node ID.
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
        """)
    void onlyAnEditChangesAValue(String steps, @Nullable String expected) {
        StoredSettings stored = StoredSettings.NONE;
        for (String step : steps.split(" ", -1)) {
            stored =
                    step.startsWith("!") ? without(stored, step.substring(1)) : SettingsMerge.merge(stored, file(step));
        }

        assertThat(stored.values().get("key")).isEqualTo(expected);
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
}
