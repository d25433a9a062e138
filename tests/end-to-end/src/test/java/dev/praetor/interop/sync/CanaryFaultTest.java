package dev.praetor.interop.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateCodec;
import dev.praetor.model.report.InstanceReportCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Interleaves canary jobs with faults, on three servers from {@code init}, two client agents and three mirrors. Every
 * fault occurs in every run. The seed chooses their order and moments, and the jobs' keys and values.
 *
 * <p>Each value is unique and is also its job's message, so the servers' list of ended candidates tells who was allowed
 * to see it, and from which index.
 */
@Tag("slow")
@Tag("soak")
final class CanaryFaultTest {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final List<String> SERVERS = List.of("s1", "s2", "s3");
    private static final List<String> CLIENTS = List.of("app1", "app2");
    private static final List<String> KEYS = List.of("a", "b");

    private enum Fault {
        WRITE_SAME_KEY,
        WRITE_OTHER_KEY,
        KILL_JOB,
        KILL_MIRROR,
        REPLACE_INSTANCE,
        KILL_LEADER
    }

    private enum Moment {
        OFFERED,
        LOADED,
        ENDED
    }

    private record Job(String key, String value, Process process, Path output, List<RecordingMirror> startedWith) {}

    private final Random random = new Random(Seed.VALUE);
    private final List<RecordingMirror> running = new CopyOnWriteArrayList<>();
    private final List<RecordingMirror> mirrors = new ArrayList<>();
    private final List<Job> jobs = new ArrayList<>();
    private final Map<String, Candidate> candidates = new ConcurrentHashMap<>();
    private final ScheduledExecutorService checks = Executors.newSingleThreadScheduledExecutor();
    private EnrolledCluster cluster;
    private String jobToken;
    private String appToken;

    @TempDir
    private Path directory;

    @BeforeEach
    void start() throws IOException {
        cluster = new EnrolledCluster(directory);
        ExternalProgram.require("curl");
        cluster.init("");
        for (String node : List.of("s2", "s3", "app1", "app2")) {
            cluster.join(node, SERVERS.contains(node), "");
        }
        jobToken = cluster.token("key_prefix \"edge/\" { policy = \"write\" } service \"edge\" { policy = \"read\" }");
        appToken = cluster.token("key_prefix \"edge/\" { policy = \"read\" } service \"edge\" { policy = \"write\" }");
        KEYS.forEach(this::write);
        while (running.size() < 3) {
            addInstance();
        }
        var _ = checks.scheduleWithFixedDelay(
                () -> running.forEach(RecordingMirror::check), 0, 300, TimeUnit.MILLISECONDS);
        awaitStoredVersion();
    }

    @AfterEach
    void stop() {
        checks.shutdownNow();
        jobs.forEach(job -> job.process().destroyForcibly());
        mirrors.forEach(RecordingMirror::close);
        cluster.close();
        mirrors.forEach(mirror -> System.out.println(mirror.id() + ":\n" + mirror.log()));
    }

    @Test
    void onlyCanariesSeeACandidateAndSuccessMeansStoredAppliedAndHealthy() throws IOException {
        Job undisturbed = startJob("good");
        awaitMoment(undisturbed, Moment.LOADED);
        inject(Fault.KILL_LEADER, undisturbed);
        settle(undisturbed);
        assertThat(undisturbed.process().exitValue())
                .as(Files.readString(undisturbed.output()))
                .isZero();
        settle(startJob("sick"));

        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(faults, random);
        for (Fault fault : faults) {
            // A job that is killed must leave an active candidate, which only expiry can end.
            boolean kills = fault == Fault.KILL_JOB;
            Job first = startJob(kills ? "good" : pick(List.of("good", "good", "good", "sick", "invalid")));
            Moment moment = kills ? Moment.LOADED : pick(List.of(Moment.values()));
            System.out.println(fault + " when " + first.value() + " is " + moment);
            awaitMoment(first, moment);
            Job second = startJob(pick(List.of("good", "sick", "invalid")));
            inject(fault, first);
            settle(first, second);
        }
    }

    private void inject(Fault fault, Job job) throws IOException {
        RecordingMirror any = pick(running);
        RecordingMirror victim = random.nextInt(3) == 0
                ? any
                : running.stream()
                        .filter(mirror -> isCanary(mirror, job.value()))
                        .findFirst()
                        .orElse(any);
        switch (fault) {
            case WRITE_SAME_KEY -> write(job.key());
            case WRITE_OTHER_KEY -> write(KEYS.get(1 - KEYS.indexOf(job.key())));
            case KILL_JOB -> job.process().destroyForcibly();
            case KILL_MIRROR -> victim.killAndRestart();
            case REPLACE_INSTANCE -> {
                running.remove(victim);
                victim.retire();
                addInstance();
            }
            case KILL_LEADER -> {
                String leader = cluster.get("operator/raft/configuration")
                        .replaceFirst("(?s).*\"Node\":\"(s\\d)\"[^}]*\"Leader\":true.*", "$1");
                cluster.agent(leader).kill();
                cluster.start(leader);
            }
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void write(String key) {
        await().until(() -> cluster.agent("app1")
                        .put("/v1/kv/edge/" + key + "?token=" + jobToken, "manual-" + jobs.size())
                        .statusCode()
                == 200);
    }

    private void addInstance() throws IOException {
        TestAgent agent = cluster.agent(CLIENTS.get(mirrors.size() % CLIENTS.size()));
        mirrors.add(new RecordingMirror("edge-" + mirrors.size(), agent, appToken, directory));
        running.add(mirrors.getLast());
    }

    private Job startJob(String kind) throws IOException {
        String value = kind + "-" + jobs.size();
        String key = pick(KEYS);
        TestAgent agent = cluster.agent(pick(CLIENTS));
        SyncFixture checkout = new SyncFixture(agent, agent.url(), jobToken, directory.resolve(value), "edge/");
        checkout.file(key, value);
        Path output = directory.resolve(value + ".json");
        Process process =
                checkout.start(output, "-canary=1", "-wait=1m", "-observe=5s", "-rollback", "-message=" + value);
        jobs.add(new Job(key, value, process, output, List.copyOf(running)));
        return jobs.getLast();
    }

    private void awaitMoment(Job job, Moment moment) {
        await().atMost(LIMIT).until(() -> {
            readCandidates();
            Candidate candidate = candidates.get(job.value());
            return !job.process().isAlive()
                    || (candidate != null
                            && switch (moment) {
                                case OFFERED -> true;
                                case LOADED ->
                                    running.stream()
                                            .anyMatch(mirror -> mirror.loaded().contains(job.value()));
                                case ENDED -> !candidate.isActive();
                            });
        });
    }

    private void settle(Job... round) throws IOException {
        await().atMost(LIMIT)
                .until(() -> Stream.of(round).noneMatch(job -> job.process().isAlive()));
        awaitStoredVersion();
        for (Job job : round) {
            assertTruthful(job);
        }
        mirrors.forEach(this::assertSawOnlyItsOwnCandidates);
    }

    private void assertTruthful(Job job) throws IOException {
        String output = Files.readString(job.output());
        int status = job.process().exitValue();
        System.out.println(job.value() + " exited with " + status + " "
                + output.lines().filter(line -> line.contains("\"Error\"")).toList());
        long stored = storedAt(job.value());
        if (status == 0 || stored != 0) {
            assertThat(job.value()).as(output).startsWith("good");
        }
        if (status == 0) {
            assertThat(output)
                    .contains("\"AppliedIndex\": " + stored + ",")
                    .doesNotContain("Error", "RolledBack", "critical");
            assertThat(cluster.get("kv/edge/" + job.key() + "?raw&at=" + stored))
                    .isEqualTo(job.value());
            assertThat(job.startedWith())
                    .filteredOn(running::contains)
                    .allSatisfy(mirror -> assertThat(mirror.loaded()).as(output).contains(job.value()));
        } else if (status != 128 + 9) {
            assertThat(output).contains("\"Error\"");
            assertThat(output.contains("AppliedIndex")).as(output).isEqualTo(stored != 0);
        }
    }

    private void assertSawOnlyItsOwnCandidates(RecordingMirror mirror) {
        for (RecordingMirror.Sighting sighting : mirror.seen()) {
            // A value is empty if a restarted mirror deleted the directory under its predecessor's check.
            if (!sighting.value().isEmpty()
                    && !sighting.value().startsWith("manual")
                    && !isCanary(mirror, sighting.value())) {
                assertThat(storedAt(sighting.value()))
                        .as("%s had %s", mirror.id(), sighting)
                        .isBetween(1L, sighting.storedIndex() == 0 ? Long.MAX_VALUE : sighting.storedIndex());
            }
        }
    }

    private long storedAt(String value) {
        Candidate candidate = candidates.get(value);
        return candidate != null && candidate.state().equals(Candidate.STORED) ? candidate.modifyIndex() : 0;
    }

    private boolean isCanary(RecordingMirror mirror, String value) {
        Candidate candidate = candidates.get(value);
        return candidate != null && candidate.canaries().getFirst().serviceId().equals(mirror.id());
    }

    private void awaitStoredVersion() {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            assertThat(readCandidates()).noneMatch(Candidate::isActive);
            for (String key : KEYS) {
                String stored = cluster.get("kv/edge/" + key + "?raw");
                assertThat(running)
                        .allSatisfy(mirror ->
                                assertThat(mirror.value(key)).as(mirror::log).isEqualTo(stored));
            }
            assertThat(list("praetor/config-reports", InstanceReportCodec.INSTANCE))
                    .hasSameSizeAs(running)
                    .allSatisfy(report -> assertThat(
                                    List.of(report.status(), report.health(), report.candidate(), report.pending()))
                            .isEqualTo(List.of("applied", "passing", Candidate.NONE, false)));
            assertThat(cluster.get("operator/autopilot/state")).contains("\"FailureTolerance\":1");
        });
    }

    private List<Candidate> readCandidates() {
        List<Candidate> listed = list("praetor/candidates?prefix=edge/&ended", CandidateCodec.INSTANCE);
        listed.forEach(candidate -> candidates.put(candidate.message(), candidate));
        return listed;
    }

    private <T> List<T> list(String path, Codec<T> codec) {
        return JsonReader.decode(cluster.get(path).getBytes(UTF_8), Codecs.list(codec), JsonMode.LENIENT);
    }
}
