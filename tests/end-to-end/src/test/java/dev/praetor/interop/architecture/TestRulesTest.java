package dev.praetor.interop.architecture;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

/** Rules for the code of the end-to-end tests. */
final class TestRulesTest {

    /** An agent that starts elsewhere is not isolated, and a failed test does not print its log. */
    @Test
    void onlyAgentProcessAndWarmJvmStartAgents() {
        CodeRules.forbid(
                        "pass \"agent\" to a ProcessBuilder; use TestAgent or extend AgentProcess",
                        CodeRules.anyMethod(CodeRules.uses(ProcessBuilder.class, "<init>"))
                                .and(type -> Bytecode.hasConstant(type, "agent")),
                        Example.class,
                        "AgentProcess",
                        "WarmJvm",
                        // Replays recorded command lines, which exit by themselves.
                        "golden\\.Commands")
                .check(new ClassFileImporter()
                        .withImportOption(file -> !file.contains("TestRulesTest"))
                        .importPackages("dev.praetor.interop"));
    }

    static final class Example {
        ProcessBuilder agent() {
            return new ProcessBuilder("praetor", "agent");
        }
    }
}
