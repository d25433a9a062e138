package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.report.InstanceReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingConfigCheckTest {

    private static InstanceReport pending(String id, String service, long index, String health) {
        return new InstanceReport("n", id, service, "shop/", index, "applied", "", health, true, index);
    }

    @Test
    void namesTheVisibleInstancesThatServeAndHaveMissedAnOldChange() throws RulesException {
        RuleSet rules =
                RuleSet.parse("key_prefix \"shop/\" { policy = \"read\" } service \"shop\" { policy = \"read\" }");
        List<InstanceReport> reports = List.of(
                pending("behind", "shop", 4, "passing"),
                pending("loading", "shop", 5, "passing"),
                pending("down", "shop", 4, "critical"),
                pending("secret", "billing", 4, "passing"));

        assertThat(PendingConfigCheck.of(reports, _ -> 5, Authorizer.of(List.of(rules), false))
                        .orElseThrow()
                        .message())
                .endsWith(": \"behind\" on \"n\" under \"shop/\", an instance whose service or keys this token may not"
                        + " read");
    }
}
