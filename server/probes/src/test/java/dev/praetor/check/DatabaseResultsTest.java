package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DatabaseResultsTest {

    private static final String START = "PostgreSQL db:5432: ";
    private static final CheckResult STREAMING = CheckResult.passing(START + "Success (replica), system 7, streaming");
    private static final CheckResult STOPPED =
            CheckResult.passing(START + "Success (replica), system 7, not streaming");
    private static final CheckResult WITHHELD = CheckResult.passing(START + "Success (replica), not streaming");

    private final DatabaseResults results = new DatabaseResults(false);

    @Test
    void fullServerKeepsItsStatus() {
        CheckResult full = CheckResult.critical(START + PostgresProber.FULL);
        assertThat(results.interpret(full, false, 0)).isEqualTo(CheckResult.passing(full.output()));
        assertThat(results.interpret(full, true, 0)).isEqualTo(full);
    }

    @Test
    void fullServerKeepsItsRoleFromBeforeACrashUntilAnotherResult() {
        CheckResult full = CheckResult.critical(START + PostgresProber.FULL);
        DatabaseResults restarted = new DatabaseResults(true);
        assertThat(restarted.interpret(full, true, 0).status()).isEqualTo("passing");
        restarted.interpret(CheckResult.critical(START + "connection refused"), true, 0);
        assertThat(restarted.interpret(full, true, 0)).isEqualTo(full);
    }

    @Test
    void replicaMustStayBehindForTenSeconds() {
        assertThat(at(0, STOPPED)).isEqualTo(WITHHELD);
        assertThat(at(5, STREAMING)).isEqualTo(STREAMING);
        assertThat(at(6, STOPPED)).isEqualTo(WITHHELD);
        assertThat(at(15, STOPPED)).isEqualTo(WITHHELD);
        assertThat(at(16, STOPPED)).isEqualTo(STOPPED);
    }

    @Test
    void replicaThatStartsBehindIsReportedAtOnce() {
        assertThat(results.interpret(STOPPED, true, 0)).isEqualTo(STOPPED);
        assertThat(at(1, STOPPED)).isEqualTo(STOPPED);
    }

    private CheckResult at(int seconds, CheckResult result) {
        return results.interpret(result, false, Duration.ofSeconds(seconds).toNanos());
    }
}
