package dev.praetor.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.time.ManualClock;
import dev.praetor.model.migration.ConsulServerLog;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LeaderGuardTest implements LeaderGuard.Queries {
    private static final List<String> IDS = List.of("a", "b", "c", "d", "e");

    private final ManualClock clock = new ManualClock();
    private final Set<String> configuration = new HashSet<>(IDS);
    private final Map<String, Long> terms = new HashMap<>(Map.of("a", 7L, "d", 7L, "e", 7L));
    private final LeaderGuard guard = new LeaderGuard(
            "standby",
            IDS.stream().map(id -> new ConsulServerLog(id, id, id, 0, 0)).toList(),
            this,
            clock);
    private int queries;

    @Override
    public long term(ConsulServerLog server) throws IOException {
        queries++;
        Long term = terms.get(server.id());
        if (term == null) {
            throw new IOException("unreachable");
        }
        return term;
    }

    @Override
    public Set<String> voters(ConsulServerLog server) {
        return configuration;
    }

    @Test
    void confirmsALeaderOnlyWhileAMajorityIsInItsTerm() throws IOException {
        guard.confirm("a", 7);
        int needed = queries;
        terms.put("e", 8L);
        guard.confirm("a", 7);
        assertThat(queries).isEqualTo(needed);

        clock.advance(LeaderGuard.VALIDITY);

        assertThatThrownBy(() -> guard.confirm("a", 7)).hasMessage("no majority of the voters is in term 7");
    }

    @Test
    void aConfirmationCoversOneLeaderAndTerm() throws IOException {
        guard.confirm("a", 7);

        assertThatThrownBy(() -> guard.confirm("a", 6)).hasMessageStartingWith("no majority");
        assertThatThrownBy(() -> guard.confirm("x", 7)).hasMessageContaining("not a voter");
    }

    @Test
    void refusesALeaderThatCountsTheStandbyAsAVoter() {
        configuration.add("standby");

        assertThatThrownBy(() -> guard.confirm("a", 7)).hasMessageEndingWith("this standby as a voter");
    }
}
