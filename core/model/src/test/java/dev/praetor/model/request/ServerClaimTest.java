package dev.praetor.model.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.heartbeat.ReportSession;
import dev.praetor.model.history.JournalCopyRequest;
import dev.praetor.model.probe.ProbeSession;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerClaimTest {

    private final ServerClaim claim = new JournalCopyRequest("s1", "hidden", 0, 9, 5, "", true);

    @Test
    void matchesOnlyTheSameSecretAndFields() {
        assertThat(claim.matches(new JournalCopyRequest("s1", "hidden", 0, 9, 5, "", true)))
                .isTrue();
        assertThat(claim.matches(new JournalCopyRequest("s1", "other", 0, 9, 5, "", true)))
                .isFalse();
        assertThat(claim.matches(new JournalCopyRequest("s1", "hidden", 1, 9, 5, "", true)))
                .isFalse();
        assertThat(claim.matches(new ReportSession("s1", "hidden"))).isFalse();
        assertThat(claim.matches(null)).isFalse();
    }

    @Test
    void namesItsSenderAndHidesItsSecret() {
        assertThat(List.of(claim, new ReportSession("s1", "hidden"), new ProbeSession("s1", "s2", "hidden")))
                .allSatisfy(each -> {
                    assertThat(each.sender()).isEqualTo("s1");
                    assertThat(each.secret()).isEqualTo("hidden");
                    assertThat(each.toString()).doesNotContain("hidden");
                });
    }
}
