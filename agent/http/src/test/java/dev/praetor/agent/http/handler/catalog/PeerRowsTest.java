package dev.praetor.agent.http.handler.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PeerRowsTest {

    /** Each row is just its peer name. */
    private static final List<String> ROWS = List.of("", "east", "west");

    @Test
    void dropsLocalRowsThatAnOlderServerReturnsForAPeer() {
        assertThat(PeerRows.filter(ROWS, "East", row -> row)).containsExactly("east");
    }

    @Test
    void leavesALocalResponseUntouched() {
        assertThat(PeerRows.filter(ROWS, "", row -> row)).isSameAs(ROWS);
    }
}
