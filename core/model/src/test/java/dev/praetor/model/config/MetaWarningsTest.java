package dev.praetor.model.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.config.batch.MetaWarnings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MetaWarningsTest {

    private static List<String> warnings(String kind, String key) {
        return MetaWarnings.of(EntryReader.read(Map.of("Kind", kind, "Name", "web", "Meta", Map.of(key, "1"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"praetor-flap-window", "praetor-protect-threshold", "owner", "not-praetor"})
    void acceptsPoliciesAndOrdinaryKeys(String key) {
        assertThat(warnings("service-defaults", key)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "service-defaults, praetor_flap_window, praetor_flap_window",
        "service-defaults, praetor-protect-treshold, praetor-protect-treshold",
        "service-defaults, Praetor-Flap-Window, Praetor-Flap-Window",
        "service-defaults, praetor\u2013flap, praetor\\u2013flap",
        "service-resolver, praetor-flap-window, praetor-flap-window"
    })
    void namesAKeyThatHasNoEffect(String kind, String key, String shown) {
        assertThat(warnings(kind, key))
                .containsExactly("Meta key \"" + shown + "\" has no effect; Praetor reads only praetor-flap-window and"
                        + " praetor-protect-threshold, in service-defaults entries");
    }
}
