package dev.praetor.interop.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.interop.upgrade.Release;
import dev.praetor.model.doctor.Problem;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice that appears only beside older releases, on a cluster from the {@code init} of such a release. */
@Tag("slow")
@Tag("soak")
final class UpgradeRemediesTest extends RemedyScenarios {
    private Release old;
    private TestAgent first;

    @Override
    @BeforeEach
    void init() throws Exception {
        Profile.require("upgrade");
        old = Release.newestRefused(directory);
        s1 = setUp(node("s1"), "init").useManagementToken();
        first = s1.launch(old.executable());
        doctor = s1.doctor();
        doctor.prepare("kv", "put", "key", "kept");
    }

    private Node setUp(Node node, String command, String... arguments) throws IOException {
        node.configure("https", "ports { https = %d }".formatted(node.port("https")));
        Stream<String> start = Stream.of(old.executable(), command, node.configFlag());
        ExternalProgram.run(
                directory, Map.of(), Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
        return node;
    }

    private Node join(String name, boolean server) throws IOException {
        return setUp(node(name), "join", doctor.prepare("join-token", "create", "-server=" + server))
                .useToken(s1.token());
    }

    @Test
    @Cures({Problem.VERSIONS_DIFFER, Problem.UPGRADE_UNFINISHED})
    void skippedRelease() throws Exception {
        Node s2 = join("s2", true);
        try (TestAgent _ = s2.launch(old.executable())) {
            awaitPromotion("s2");
            // Waits for the promotion to commit. If s2 stopped earlier, the old release on s1 would never campaign.
            doctor.prepare("kv", "put", "promoted", "yes");
            assertHasData(s2);
        }

        logUntil(s2, "Upgrade to 0.9.0 first");
        Fix refused = s2.start().doctor().finds(Problem.VERSIONS_DIFFER, "Upgrade to 0.9.0 first");
        String previous = Release.previous(directory).executable();
        try (TestAgent _ = s2.launch(previous)) {
            assertHasData(s2);
            first.terminate();
            first = s1.launch(previous);
            assertHasData(s1);
        }
        assertHasData(s2.start());
        first.terminate();
        assertHasData(s1.start());
        refused.clears();

        Node s3 = node("s3").joinAsServer(s1).start();
        awaitVoter(s3, "s3");
        s3.close();
        doctor.awaitOutput("a response from s3 (start or remove it)", "operator", "finish-upgrade");
        awaitVoter(s3.start(), "s3");
        Fix unfinished = doctor.finds(Problem.UPGRADE_UNFINISHED, "finish-upgrade");
        assertThat(unfinished.run()).startsWith("Finished the upgrade");
        unfinished.clears();
    }

    @AfterEach
    void stopFirstServer() {
        if (first != null) {
            first.close();
        }
    }
}
