package dev.praetor.agent.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.JavaRuntime;
import dev.praetor.model.doctor.Advice;
import dev.praetor.model.doctor.Diagnosis;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Situation;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RuntimeCheckTest {

    private static Finding check(String version, boolean server, boolean sizedForClient) {
        JavaRuntime runtime = new JavaRuntime(Runtime.Version.parse(version), sizedForClient);
        Advice advice = new Advice(new Situation(Set.of(), Set.of()));
        return Diagnosis.of(advice.findings(RuntimeCheck.of("n1", server, runtime)))
                .getFirst();
    }

    @ParameterizedTest
    @ValueSource(strings = {"25+36", "25.0.3+9-LTS", "25.0.5+7-1-Debian"})
    void warnsAboutAnUnpatchedRuntime(String version) {
        Finding finding = check(version, false, true);

        assertThat(finding.level()).isEqualTo("warn");
        assertThat(finding.message())
                .isEqualTo("n1 runs on Java " + version.split("\\+", 2)[0] + ", which has known vulnerabilities");
        assertThat(finding.fix()).contains("Java " + JavaRuntime.MINIMUM + " or later");
    }

    @Test
    void acceptsTheMinimumFromAnyVendor() {
        assertThat(check(JavaRuntime.MINIMUM + "-internal+2-Debian", true, false))
                .isEqualTo(Finding.ok("runtime", "n1 runs on Java " + JavaRuntime.MINIMUM));
    }

    @Test
    void warnsAboutAServerWithTheOptionsOfAClient() {
        assertThat(check("99", true, true).fix()).isEqualTo("Start the agent with the -server flag");
        assertThat(check("99", false, true).level()).isEqualTo("ok");
        assertThat(check("25", true, true).message()).contains("vulnerabilities", "a client agent's JVM options");
    }
}
