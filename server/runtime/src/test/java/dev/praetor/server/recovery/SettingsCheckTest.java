package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.doctor.Advice;
import dev.praetor.model.doctor.Diagnosis;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Situation;
import dev.praetor.model.settings.Removal;
import dev.praetor.model.settings.SettingsReport;
import dev.praetor.model.settings.StoredSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SettingsCheckTest {

    private static SettingsReport report(String policy, Map<String, String> overridden) {
        return new SettingsReport(
                Map.of("acl.default_policy", policy, "agentless.max_checks", "5", "snapshot_agent", "hidden"),
                overridden,
                List.of(),
                false);
    }

    private static Finding check(Map<String, SettingsReport> reports, Set<String> skipped) {
        Advice advice = new Advice(new Situation(Set.of(), Set.of()));
        return Diagnosis.of(advice.findings(SettingsCheck.of(reports, skipped))).getFirst();
    }

    @Test
    void namesTheServersOfEachValue() {
        SettingsReport deny = report("deny", Map.of());

        assertThat(check(Map.of("a", deny, "b", deny), Set.of("old")))
                .isEqualTo(Finding.ok("settings", "The settings of the responding servers agree (not compared: old)"));
        Finding finding = check(Map.of("a", deny, "b", report("allow", Map.of()), "c", deny), Set.of());
        assertThat(finding.level()).isEqualTo("warn");
        assertThat(finding.message()).isEqualTo("acl.default_policy is deny on a, c and allow on b");
        assertThat(finding.fix()).startsWith("Set the same value on every server");
    }

    @Test
    void namesFilesThatDifferFromTheCluster() {
        SettingsReport report = report("deny", Map.of("agentless.max_checks", "9", "snapshot_agent", "hidden"));

        assertThat(check(Map.of("a", report), Set.of()).message())
                .isEqualTo("The files of a set agentless.max_checks to 9, but the cluster's 5 applies. The files of a"
                        + " differ from the cluster's snapshot_agent, which applies");
    }

    @Test
    void namesRemovedSettingsThatAFileOrARestoreDidNotBringBack() {
        StoredSettings stored = StoredSettings.NONE.withValues(
                Map.of(), Map.of("snapshot_agent", Removal.REMOVED, "history.exclude_prefixes", Removal.NOT_RESTORED));
        SettingsReport replacement =
                report("deny", Map.of("snapshot_agent", "hidden")).withRemovals(stored);

        assertThat(check(Map.of("a", replacement, "b", report("deny", Map.of()).withRemovals(stored)), Set.of())
                        .message())
                .containsOnlyOnce("The files of a set snapshot_agent, but it was removed from the cluster")
                .containsOnlyOnce("A restored snapshot had history.exclude_prefixes, but it was removed");
    }

    @Test
    void reportsMissingAndUnusableSettings() {
        SettingsReport report = new SettingsReport(null, null, List.of("cleanup.failed_node_after"), true);

        assertThat(check(Map.of("a", report), Set.of()).message())
                .contains("agentless.agent_api is not set", "a cannot use the cluster's cleanup.failed_node_after");
    }
}
