package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemberRowTest {

    @ParameterizedTest
    @CsvSource({
        "consul, alive, server",
        "node, failed, client",
        "web, failed, unknown",
        "praetor-reserved, alive, unknown",
        "praetor-reserved, failed, server",
        "praetor-reserved, left, server"
    })
    void typeFollowsFromRoleAndStatus(String role, String status, String type) {
        assertThat(new MemberRow("n1", "10.0.0.1:8301", status, Map.of("role", role)).type())
                .isEqualTo(type);
    }
}
