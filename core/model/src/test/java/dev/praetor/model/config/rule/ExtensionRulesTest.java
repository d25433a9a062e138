package dev.praetor.model.config.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.EnvoyExtension;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExtensionRulesTest {

    private static List<String> errors(String version) {
        return ExtensionRules.errors(List.of(new EnvoyExtension("builtin/lua", false, null, "", version)));
    }

    @Test
    void checksLongVersionConstraintsWithoutRecursion() {
        assertThat(errors(" >= v1.2.3-rc.1, <2")).isEmpty();
        assertThat(errors("1" + ".1".repeat(200_000))).isEmpty();
        assertThat(errors("1" + ".1".repeat(200_000) + "."))
                .singleElement()
                .asString()
                .contains("Malformed constraint");
    }
}
