package dev.praetor.interop.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;

/** Keeps a client agent from deciding on access by a built-in default instead of its servers' setting. */
@AnalyzeClasses(packages = "dev.praetor", importOptions = ImportOption.DoNotIncludeTests.class)
final class AccessRulesTest {
    private static final String ON_SERVERS = "ServerSettingsFactory|ServerEnrollment|GossipPools|IntentionTag";

    @ArchTest
    static final ArchRule onlyAccessDefaultsReadsTheAccessSettings = noClasses()
            .that()
            .resideInAnyPackage("dev.praetor.agent..", "dev.praetor.mesh..")
            .and()
            .resideOutsideOfPackage("dev.praetor.agent.config..")
            .and()
            // The last two check the agent's own files.
            .haveNameNotMatching(".*\\.(AccessDefaults|" + ON_SERVERS + "|AgentChecks|StartRules)")
            .should()
            .accessField(AclKeys.class, "ENABLED")
            .orShould()
            .accessField(AclKeys.class, "DEFAULT_POLICY")
            .orShould()
            .callMethod(RuntimeConfig.class, "allowsByDefault")
            .orShould()
            .callMethod(RuntimeConfig.class, "intentionDefault")
            .because("a client agent that omits these settings follows its servers; use AccessDefaults");
}
