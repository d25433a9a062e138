package dev.praetor.interop.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.ExternalProgram.Result;
import dev.praetor.interop.doctor.Doctor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@code kv sync} beside each routine operation, on one cluster from {@code init}. Four jobs run at a time, each for
 * a service of its own: a good and a bad change, with and without a canary. The instances pause in their check of the
 * change until the operation is over, so it always happens during the rollout.
 */
@Tag("slow")
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DisturbedRolloutTest {

    /** The nodes of a service's instances. The first instance is the canary, and the one that operations affect. */
    private static final List<String> NODES = List.of("app", "s2", "s3");

    private static final String INSTANCE_RULES =
            "key_prefix \"\" { policy = \"read\" } service_prefix \"\" { policy = \"write\" }";
    private static final String JOB_RULES =
            "key_prefix \"\" { policy = \"write\" } service_prefix \"\" { policy = \"read\" }";
    private static final String AUTHOR_RULES = " node_prefix \"\" { policy = \"read\" } acl = \"read\"";

    enum Operation {
        DRAIN,
        NODE_DRAIN,
        AGENT_RESTART,
        MIRROR_RESTART,
        JOIN,
        LEAVE,
        LEADER_CHANGE,
        TOKEN_ROTATION,
        RESTORE_WITHOUT_CHANGE,
        RESTORE_WITH_CHANGE
    }

    private record Job(String service, boolean hasCanary, String value, List<PausableInstance> instances) {

        PausableInstance first() {
            return instances.getFirst();
        }
    }

    private final List<Job> jobs = new ArrayList<>();
    private Path directory;
    private EnrolledCluster cluster;
    private String alice;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        ExternalProgram.require("curl");
        directory = temporary;
        cluster = new EnrolledCluster(directory);
        cluster.init(settings("s1"));
        for (String node : NODES.reversed()) {
            cluster.join(node, !node.equals("app"), settings(node));
        }
        await().until(() -> cluster.get("operator/autopilot/state").contains("\"FailureTolerance\":1"));
        alice = cli("s1", cluster.managementToken())
                .prepare("acl", "token", "create", "-description=alice", "-policy-name=global-management")
                .replaceFirst("(?s).*SecretID: +(\\S+).*", "$1");
        replaceToken("instance", INSTANCE_RULES);
    }

    /** Unlike the HTTP port, the socket survives a restart. */
    private String settings(String node) {
        return "addresses { http = \"127.0.0.1 unix://" + socket(node) + "\" }";
    }

    private Path socket(String node) {
        return directory.resolve(node + ".sock");
    }

    @AfterEach
    void removeInstances() {
        instances().forEach(PausableInstance::resume);
        instances().forEach(PausableInstance::stopMirror);
        jobs.clear();
        operator("app").prepare("maint", "-disable");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    /**
     * The patterns are for the output of the good trial, the bad trial, the good change without a canary and the bad one.
     * In them, {@code S} is the service. A trial may be interrupted if its canary's agent takes too long to restart.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
        DRAIN; \
            S-1 on app  drained  "new disk".*a canary was drained, which interrupted the trial; \
            S-1 on app  drained  "new disk".*a canary was drained, which interrupted the trial; \
            S-1 on app  drained  "new disk".S-2 on s2  applied.S-3 on s3  applied.$; \
            S-1 on app  drained  "new disk".*a health check started to fail.Rolled back
        NODE_DRAIN; \
            S-1 on app  drained  with its node by "alice": "new kernel".*a canary was drained; \
            S-1 on app  drained  with its node by "alice": "new kernel".*a canary was drained; \
            S-1 on app  drained  with its node by "alice": "new kernel".S-2 on s2  applied.S-3 on s3  applied.$; \
            S-1 on app  drained  with its node by "alice": "new kernel".*a health check started to fail.Rolled back
        AGENT_RESTART; \
            S-1 on app  applied.S-2 on s2  applied.S-3 on s3  applied.$|S-1 on app  left; \
            a canary turned critical|S-1 on app  left; \
            S-1 on app  applied.S-2 on s2  applied.S-3 on s3  applied.$; \
            a health check started to fail.Rolled back
        MIRROR_RESTART; \
            a canary has left, restarted or lost its connection; \
            a canary has left, restarted or lost its connection; \
            S-2 on s2  applied.S-3 on s3  applied; \
            a health check started to fail.Rolled back
        JOIN; \
            S-4 on s1  applied.*instances of service "S" do not report, so .*: S-5 on s1.$; \
            a canary turned critical; \
            S-4 on s1  applied.*instances of service "S" do not report, so .*: S-5 on s1.$; \
            a health check started to fail.Rolled back
        LEAVE; \
            S-1 on app  left.*a canary has left; \
            S-1 on app  left.*a canary has left; \
            S-1 on app  left.S-2 on s2  applied.S-3 on s3  applied.$; \
            S-1 on app  left.*a health check started to fail.Rolled back
        LEADER_CHANGE; \
            S-1 on app  applied.S-2 on s2  applied.S-3 on s3  applied.$; \
            a canary turned critical; \
            S-1 on app  applied.S-2 on s2  applied.S-3 on s3  applied.$; \
            a health check started to fail.Rolled back
        TOKEN_ROTATION; \
            S-1 on app  applied.S-2 on s2  applied.S-3 on s3  applied.$; \
            a canary turned critical; \
            S-1 on app  applied.S-2 on s2  applied.S-3 on s3  applied.$; \
            a health check started to fail.Rolled back
        RESTORE_WITHOUT_CHANGE; \
            a snapshot was restored, which interrupted the trial; \
            a snapshot was restored, which interrupted the trial; \
            a snapshot was restored during the wait, and it does not have the change; \
            a snapshot was restored during the wait, and it does not have the change
        RESTORE_WITH_CHANGE; \
            a snapshot was restored, which interrupted the trial; \
            a snapshot was restored, which interrupted the trial; \
            applied.*a snapshot was restored during the wait. It has the change; \
            a snapshot was restored during the wait. It has the change.*a health check started to fail.Rolled back
        """)
    void neverBlamesAGoodChangeOrKeepsABadOne(
            Operation operation, String goodTrial, String badTrial, String goodWrite, String badWrite)
            throws IOException {
        replaceToken("job", JOB_RULES + (operation == Operation.NODE_DRAIN ? AUTHOR_RULES : ""));
        for (boolean hasCanary : List.of(true, false)) {
            for (String value : List.of("good", "bad")) {
                addService(operation.name().toLowerCase(Locale.ROOT).replace('_', '-') + jobs.size(), hasCanary, value);
            }
        }
        jobs.forEach(this::awaitReports);
        if (operation == Operation.RESTORE_WITHOUT_CHANGE) {
            snapshot("save");
        }
        instances().forEach(PausableInstance::pause);
        List<CompletableFuture<Result>> runs = jobs.stream().map(this::run).toList();
        await().failFast(() -> assertThat(runs)
                        .allSatisfy(run -> assertThat(run.getNow(null)).isNull()))
                .until(() -> jobs.stream()
                        .flatMap(job -> job.instances().stream().limit(job.hasCanary() ? 1 : NODES.size()))
                        .allMatch(PausableInstance::isPaused));

        perform(operation);
        instances().forEach(PausableInstance::resume);

        await().atMost(Duration.ofMinutes(3)).until(() -> runs.stream().allMatch(CompletableFuture::isDone));
        List<String> patterns = List.of(goodTrial, badTrial, goodWrite, badWrite);
        SoftAssertions.assertSoftly(softly -> {
            for (int each = 0; each < jobs.size(); each++) {
                verify(jobs.get(each), runs.get(each).join(), patterns.get(each), softly);
            }
        });
        for (Job job : jobs) {
            job.instances().stream()
                    .filter(PausableInstance::hasMirror)
                    .forEach(instance -> instance.awaitValue(stored(job)));
        }
    }

    private void perform(Operation operation) throws IOException {
        switch (operation) {
            case DRAIN ->
                jobs.forEach(job -> operator("app")
                        .prepare("maint", "-enable", "-service=" + job.first().id(), "-reason=new disk"));
            case NODE_DRAIN -> operator("app").prepare("maint", "-enable", "-reason=new kernel");
            case AGENT_RESTART -> {
                operator("app").run("leave", "-restart").assertSuccess();
                cluster.agent("app").awaitExit();
                cluster.start("app");
            }
            case MIRROR_RESTART -> {
                jobs.forEach(job -> job.first().stopMirror());
                jobs.forEach(job -> job.first().startMirror());
            }
            case JOIN -> {
                for (Job job : jobs) {
                    addInstance(job, "s1").startMirror();
                    addInstance(job, "s1");
                    await().until(() -> cluster.get("praetor/config-reports?service-id=" + job.service() + "-4")
                            .contains("applied"));
                }
            }
            case LEAVE -> jobs.forEach(job -> job.first().deregister());
            case LEADER_CHANGE -> {
                String leader = cluster.get("status/leader");
                operator("s1").run("operator", "raft", "transfer-leader").assertSuccess();
                await().until(() -> cluster.get("status/leader"), now -> now.contains(":") && !now.equals(leader));
            }
            case TOKEN_ROTATION -> {
                List<String> old = List.of(accessorIn("job"), accessorIn("instance"));
                replaceToken("job", JOB_RULES);
                replaceToken("instance", INSTANCE_RULES);
                instances().forEach(PausableInstance::register);
                old.forEach(accessor -> operator("s1").prepare("acl", "token", "delete", "-accessor-id=" + accessor));
            }
            case RESTORE_WITHOUT_CHANGE -> snapshot("restore");
            case RESTORE_WITH_CHANGE -> {
                snapshot("save");
                snapshot("restore");
            }
        }
    }

    private void verify(Job job, Result result, String pattern, SoftAssertions softly) {
        String output = result.output().replace(job.service(), "S");
        String description = job.value() + (job.hasCanary() ? " trial" : " write") + ":\n" + output;
        System.out.println(description);
        String trials = cluster.get("praetor/history?kind=trial&name=" + job.service());

        softly.assertThat(output).as(description).containsPattern("(?s)" + pattern);
        softly.assertThat(result.status() + " " + stored(job)).as(description).isIn("0 good", "1 old");
        if (job.value().equals("good")) {
            softly.assertThat(output).as(description).doesNotContain("Rolled back", "  critical", "  rejected");
            softly.assertThat(trials).as(description).doesNotContain("got worse", "rejected");
        } else if (job.hasCanary()) {
            softly.assertThat(output).as(description).doesNotContain("Applied");
        }
        softly.assertThat(trials.contains("interrupted: a canary was drained"))
                .as(trials)
                .isEqualTo(pattern.contains("a canary was drained"));
    }

    private void addService(String service, boolean hasCanary, String value) throws IOException {
        Job job = new Job(service, hasCanary, value, new ArrayList<>());
        jobs.add(job);
        Files.writeString(Files.createDirectory(directory.resolve(service)).resolve("conf"), value);
        operator("s1").prepare("kv", "put", service + "/conf", "old");
        for (String node : NODES) {
            addInstance(job, node).startMirror();
        }
    }

    private PausableInstance addInstance(Job job, String node) throws IOException {
        job.instances()
                .add(new PausableInstance(
                        job.service(), job.instances().size() + 1, socket(node), tokenFile("instance"), directory));
        return job.instances().getLast();
    }

    private Stream<PausableInstance> instances() {
        return jobs.stream().flatMap(job -> job.instances().stream());
    }

    private void awaitReports(Job job) {
        await().untilAsserted(() -> assertThat(cluster.get("praetor/config-reports?prefix=" + job.service() + "/"))
                .containsPattern("(\"applied\"[^}]*\"passing\"[^}]*\"Candidate\":\"none\".*){3}"));
    }

    private CompletableFuture<Result> run(Job job) {
        List<String> command = new ArrayList<>(List.of("kv", "sync", "-yes", "-wait=2m", "-observe=3s", "-rollback"));
        command.add("-token-file=" + tokenFile("job"));
        command.addAll(job.hasCanary() ? List.of("-canary=1") : List.of());
        command.addAll(List.of(directory.resolve(job.service()).toString(), job.service()));
        return CompletableFuture.supplyAsync(
                () -> cli("s1", "").run(command.toArray(String[]::new)), Thread.ofPlatform()::start);
    }

    private String stored(Job job) {
        return cluster.get("kv/" + job.service() + "/conf?raw");
    }

    private void snapshot(String action) {
        operator("s1")
                .run("snapshot", action, directory.resolve("backup.snap").toString())
                .assertSuccess();
    }

    private Path tokenFile(String name) {
        return directory.resolve(name + ".token");
    }

    private void replaceToken(String name, String rules) throws IOException {
        Path next = Files.writeString(directory.resolve("next.token"), cluster.token(rules));
        Files.move(next, tokenFile(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private String accessorIn(String name) throws IOException {
        return cli("s1", Files.readString(tokenFile(name)))
                .prepare("acl", "token", "read", "-self")
                .replaceFirst("(?s)AccessorID: +(\\S+).*", "$1");
    }

    private Doctor operator(String node) {
        return cli(node, alice);
    }

    private Doctor cli(String node, String token) {
        return new Doctor(Map.of("CONSUL_HTTP_ADDR", "unix://" + socket(node), "CONSUL_HTTP_TOKEN", token));
    }
}
