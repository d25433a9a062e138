package dev.praetor.server.endpoint.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.server.auth.method.OidcChallenge;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PendingLoginsTest {

    private final ManualClock clock = new ManualClock(0);
    private final PendingLogins pending = new PendingLogins(clock);

    private void add(String state) {
        pending.add(new PendingLogins.Login("m", 1, new OidcChallenge(state, "", "", ""), "", ""));
    }

    @Test
    void aStateWorksOnceAndForTenMinutes() {
        add("a");
        add("b");
        clock.advance(Duration.ofMinutes(10).minusMillis(1));
        assertThat(pending.take("a")).isNotNull();
        assertThat(pending.take("a")).isNull();

        clock.advance(Duration.ofMillis(1));
        assertThat(pending.take("b")).isNull();
    }

    @Test
    void dropsTheOldestBeyondTenThousand() {
        for (int state = 0; state <= 10_000; state++) {
            add("s" + state);
        }
        assertThat(pending.take("s0")).isNull();
        assertThat(pending.take("s1")).isNotNull();
    }

    @Test
    void forgetsLoginsWhenLeadershipEnds() {
        add("a");
        pending.stop();
        assertThat(pending.take("a")).isNull();
    }
}
