package dev.praetor.cli.command.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MigrateCommandsTest {
    private static final String STATUS = "GET /v1/praetor/migration";
    private static final String RUN = "PUT /v1/praetor/migration/run";

    private final FakeAgent agent = new FakeAgent().respond(STATUS, status("standby"));

    private static String status(String phase) {
        return """
            {"Phase": "%s", "PauseMs": 850, "ConsulServers": [{"Name": "c1", "Following": true}]}
            """.formatted(phase);
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    @Test
    void runReportsThePauseAndTheServersToRetire() {
        CommandResult result = agent.respond(RUN, status("active"))
                .run("migrate", "run", "-max-pause=9s", "-force", "-settings-checked");

        assertThat(agent.lastRequest())
                .isEqualTo(RUN + " {\"MaxPause\":\"9s\",\"DryRun\":false,\"Force\":true,\"SettingsChecked\":true}");
        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("Praetor is now in charge", "850 ms", "c1", "consul leave");
    }

    @ParameterizedTest
    @CsvSource({"equal, 0, equals", "different, 2, final state: why", "unchecked, 2, could not be checked: why"})
    void reportsTheFinalCheck(String outcome, int code, String text) {
        String status = """
            {"Phase": "active", "Check": {"Result": "%s", "Detail": "why", "Server": "p1", "Snapshot": "/a.snap"}}
            """.formatted(outcome);
        CommandResult result = agent.respond(RUN, status).run("migrate", "run");

        assertThat(result.code()).isEqualTo(code);
        assertThat(result.out()).contains("Praetor is now in charge", text, "/a.snap on p1");
        assertThat(result.out().contains("correct them")).isEqualTo(code == 2);
        assertThat(agent.respond(STATUS, status).run("migrate", "status").out()).contains(text, "/a.snap on p1");
    }

    @Test
    void printsTheServersWarnings() {
        agent.respond(RUN, "{\"Phase\": \"active\", \"Warnings\": [\"Move nomad\"]}")
                .respond(STATUS, "{\"Phase\": \"standby\", \"Warnings\": [\"p2 does not relay\"]}");

        assertThat(agent.run("migrate", "run").out()).endsWith("\nWarning: Move nomad.\n");
        assertThat(agent.run("migrate", "status").out()).containsPattern("Warning: +p2 does not relay");
    }

    @Test
    void aDryRunReportsTheCopy() {
        CommandResult result = agent.respond(RUN, status("standby")).run("migrate", "run", "-dry-run");

        assertThat(agent.lastRequest()).contains("\"MaxPause\":\"4s\",\"DryRun\":true");
        assertThat(result.out()).startsWith("The rehearsal copied the state in 850 ms");
    }

    @Test
    void aDryRunThatOutlastsItsRequestReportsTheMethod() {
        agent.respond(STATUS, "{\"Phase\": \"standby\", \"Step\": \"prove\"}")
                .respond(RUN, 500, "i/o deadline reached");
        Run run = Run.start(agent.address(), "migrate", "run", "-dry-run");
        await().until(() -> agent.requests().size() > 3);

        agent.respond(STATUS, """
            {"Phase": "standby", "Method": "copy", "MethodReason": "the states differ", "CopyMs": 90000}
            """);

        await().until(run::hasExited);
        assertThat(run.out()).isEqualTo("""
            Method: full copy during the pause, because the states differ.
            The rehearsal copied the state in 90000 ms. Writes were not paused.
            """);
    }

    @Test
    void aRepeatedCommandClaimsNoPause() {
        agent.respond("PUT /v1/praetor/migration/back", status("standby"));

        assertThat(agent.run("migrate", "back").out()).startsWith("Consul is already in charge.\n");
        assertThat(agent.run("migrate", "back", "-format=json").out()).contains("\"Phase\": \"standby\"");
    }

    @Test
    void resolveStatesTheLossAndSendsNothingUntilItIsAccepted() {
        String resolve = "PUT /v1/praetor/migration/resolve";
        agent.respond(resolve, status("active"));

        assertThat(agent.run("migrate", "resolve", "-accept-data-loss").error()).contains("-keep must be");
        assertThat(agent.run("migrate", "resolve", "-keep=consul").error())
                .contains("Every write that only Praetor has is lost", "-accept-data-loss");
        assertThat(agent.requests()).isEmpty();

        assertThat(agent.run("migrate", "resolve", "-keep=praetor", "-accept-data-loss")
                        .out())
                .isEqualTo("Praetor is now in charge.\n");
        assertThat(agent.lastRequest()).isEqualTo(resolve + " {\"Keep\":\"praetor\",\"AcceptDataLoss\":true}");
    }

    @Test
    void aConflictPrintsItsReason() {
        assertThat(agent.respond(RUN, 409, "Cannot migrate: too slow").run("migrate", "run"))
                .isEqualTo(new CommandResult(1, "", "Cannot migrate: too slow\n"));
    }

    @Test
    void waitsForTheOutcomeAfterALeaderChange() {
        agent.respond(STATUS, status("sealing")).respond(RUN, 500, "rpc error making call: EOF");
        Run run = Run.start(agent.address(), "migrate", "run");
        await().until(() -> agent.requests().size() > 3);

        agent.respond(STATUS, status("active"));

        await().until(run::hasExited);
        assertThat(run.code()).isZero();
        assertThat(agent.requests())
                .filteredOn(request -> request.startsWith("PUT"))
                .hasSize(1);
    }

    @Test
    void failsIfConsulStaysInChargeAfterAnError() {
        CommandResult result = agent.respond(RUN, 500, "EOF").run("migrate", "run");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.error()).contains("did not finish: EOF", "Consul is in charge");
    }

    @Test
    void sendsNoWriteToConsulOrWithBadFlags() {
        assertThat(agent.run("migrate", "run", "dry-run").error()).contains("Too many arguments");
        assertThat(agent.run("migrate", "run", "-max-pause=0").error()).contains("must be positive");
        assertThat(agent.respond(STATUS, 404, "").run("migrate", "run").error()).contains("-http-addr");
        assertThat(agent.requests()).containsExactly(STATUS);
    }

    @Test
    void anOrdinaryClusterRejectsAMigration() {
        try (DevAgent dev = DevAgent.start()) {
            assertThat(Run.of(dev.address(), "migrate", "status").out()).contains("none (no migration is configured)");
            assertThat(Run.of(dev.address(), "migrate", "run").error()).startsWith("Cannot migrate: ");
            assertThat(Run.of(dev.address(), "migrate", "resolve", "-keep=consul", "-accept-data-loss")
                            .error())
                    .contains("Cannot migrate: the leader was not started with");
            assertThat(Run.of(dev.address(), "migrate", "back", "-max-pause=1h").error())
                    .isEqualTo("MaxPause must be between 1ms and 10m0s, but is 1h0m0s\n");
        }
    }

    @Test
    void statusListsConsulsServers() {
        assertThat(agent.respond(STATUS, status("active"))
                        .run("migrate", "status")
                        .out())
                .isEqualTo("""
                    Phase:       active (Praetor is in charge)
                    Last pause:  850 ms

                    Consul server  Following
                    c1             true
                    """);
    }
}
