package dev.praetor.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckUpdate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Suspicions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Covers semantics.md 5.5. */
class AliasRuleTest {

    private static HealthCheck check(String id, String service, String status) {
        return new HealthCheckBuilder()
                .checkId(id)
                .name("name of " + id)
                .serviceId(service)
                .status(status)
                .output("output of " + id)
                .build();
    }

    private static CheckResult evaluate(HealthCheck... checks) {
        return AliasRule.evaluate(List.of(checks)).shown();
    }

    @Test
    void passesWhenNothingIsFoundOrAllPass() {
        assertThat(evaluate()).isEqualTo(CheckResult.passing("No checks found."));
        assertThat(evaluate(check("one", "web", "passing"), check("node", "", "passing")))
                .isEqualTo(CheckResult.passing("All checks passing."));
    }

    @Test
    void aSuspectCheckMakesItsAliasSuspectUnlessItIsAnAliasItself() {
        HealthCheck probe = check("one", "web", "passing");
        HealthCheck alias = HealthCheckBuilder.from(probe).type("alias").build();
        CheckResult passing = CheckResult.passing("All checks passing.");

        assertThat(AliasRule.evaluate(List.of(Suspicions.of(probe, "closed"), probe)))
                .isEqualTo(new CheckUpdate(passing, false, "Aliased check \"name of one\" is suspect: closed"));
        assertThat(AliasRule.evaluate(List.of(Suspicions.of(alias, "closed"), alias)))
                .isEqualTo(CheckUpdate.of(passing));
    }

    @Test
    void reportsTheWorstNodeOrServiceStatus() {
        assertThat(evaluate(check("one", "web", "warning"), check("node", "", "passing")))
                .isEqualTo(CheckResult.warning("Aliased check \"name of one\" failing: output of one"));
        assertThat(evaluate(check("one", "web", "warning"), check("node", "", "critical")))
                .isEqualTo(CheckResult.critical("Aliased check \"name of node\" failing: output of node"));
    }
}
