package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.report.InstanceReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class RejectedConfigCheckTest {

    private static InstanceReport rejection(String service, String prefix, boolean pending) {
        return new InstanceReport("n", "id", service, prefix, 1, "rejected", "hunter2", "passing", pending, 2);
    }

    private static String check(InstanceReport... rejections) throws RulesException {
        RuleSet rules =
                RuleSet.parse("key_prefix \"shop/\" { policy = \"read\" } service \"shop\" { policy = \"read\" }");
        return RejectedConfigCheck.of(List.of(rejections), Authorizer.of(List.of(rules), false))
                .map(Observation::message)
                .orElse("");
    }

    @Test
    void countsOnlyRejectionsOfTheStoredValues() throws RulesException {
        InstanceReport current = rejection("shop", "shop/", false);
        InstanceReport outdated = rejection("shop", "shop/", true);

        assertThat(check(outdated)).isEmpty();
        assertThat(check(current, outdated, current))
                .isEqualTo("2 instances of \"shop\" rejected the configuration under \"shop/\"");
    }

    @Test
    void namesNothingThatTheTokenMayNotRead() throws RulesException {
        assertThat(check(rejection("billing", "shop/", false), rejection("shop", "billing/", false)))
                .isEqualTo("An instance rejected its configuration, but this token may not read its service or keys");
    }
}
