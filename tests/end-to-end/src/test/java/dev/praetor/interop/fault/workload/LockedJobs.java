package dev.praetor.interop.fault.workload;

import static org.awaitility.Awaitility.await;

import dev.praetor.client.HeldLock;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.RefusedException;
import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreachableException;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.fault.check.JobOverlaps;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs jobs under {@code praetor lock} and under the Java client's lock, with two contenders each, and checks that no two
 * jobs of one lock overlap. Each kind has its own lock, because the command rejects a key without its flags.
 *
 * <p>Most jobs are short, so that the lock changes hands. Every third one outlasts a session's expiry and the lock delay, so
 * its client must stop it if the lock is lost. Owned by the fault thread.
 */
public final class LockedJobs implements AutoCloseable {

    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration SHORT_JOB = Duration.ofSeconds(1);
    private static final Duration LONG_JOB = Duration.ofMinutes(1);

    /** Bounds the CPU time of commands that fail because their server is down. */
    private static final Duration COMMAND_BACKOFF = Duration.ofSeconds(3);

    /** Takes the job's name, the log, the seconds per tick, and the ticks of a short and a long job. */
    private static final String SCRIPT = """
        ticks=$4
        if [ $(($(uniq "$2" | wc -l) % 3)) = 2 ]; then ticks=$5; fi
        while [ $((ticks -= 1)) -ge 0 ]; do echo "$1" >>"$2"; sleep "$3"; done
        """;

    private final List<String> urls;
    private final Path commandLog;
    private final Path commandOutput;
    private final AtomicInteger commands = new AtomicInteger();
    private final AtomicInteger javaJobs = new AtomicInteger();
    private final List<Client> contenders = new ArrayList<>();
    private final ClientThreads threads = new ClientThreads();
    private final CompletableFuture<Boolean> stopping = new CompletableFuture<>();

    /** Guarded by {@code this}. */
    private final List<String> javaLog = new ArrayList<>();

    /** Starts the contenders. */
    public LockedJobs(Cluster cluster, Path directory) throws IOException {
        urls = cluster.servers().stream().map(ServerProcess::url).toList();
        commandLog = Files.createFile(directory.resolve("jobs.log"));
        commandOutput = directory.resolve("lock-commands.log");
        for (int number = 0; number < 2; number++) {
            contenders.add(new CommandContender());
            contenders.add(new JavaContender(JavaWriter.builder(cluster, number).build()));
        }
        contenders.forEach(contender -> threads.start(contender, TICK));
    }

    /** Requires that both locks have changed hands, stops the jobs and returns the violations. The cluster must be healed. */
    public List<String> evaluate() throws IOException {
        await("two jobs of each kind; see " + commandOutput)
                .atMost(Duration.ofMinutes(3))
                .until(() -> !threads.failures().isEmpty()
                        || Math.min(count(Files.readAllLines(commandLog)), count(javaLog())) >= 2);
        stop();
        List<String> commandTicks = Files.readAllLines(commandLog);
        System.err.printf(
                "jobs under a lock: %d from %d commands, %d in Java%n",
                count(commandTicks), commands.get(), count(javaLog()));
        List<String> violations = new ArrayList<>(threads.failures());
        violations.addAll(JobOverlaps.in(commandTicks));
        violations.addAll(JobOverlaps.in(javaLog()));
        return violations;
    }

    private static int count(List<String> log) {
        return Set.copyOf(log).size();
    }

    private synchronized List<String> javaLog() {
        return List.copyOf(javaLog);
    }

    /** Checks and logs in one step, so that a stalled test thread is not mistaken for an overlap. */
    private synchronized boolean tick(String job, HeldLock lock) {
        return lock.isHeld() && javaLog.add(job);
    }

    /** Waits, and returns false as soon as the jobs must stop. */
    private boolean pause(Duration time) {
        return !stopping.copy()
                .completeOnTimeout(false, time.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private void stop() {
        stopping.complete(true);
        threads.stop();
    }

    @Override
    public void close() {
        stop();
        contenders.forEach(Client::close);
    }

    /** Runs one command after another, each through the next server. */
    private final class CommandContender implements Client {

        @Override
        public boolean step() {
            Process command = start(commands.getAndIncrement());
            CompletableFuture.anyOf(command.onExit(), stopping).join();
            if (command.isAlive()) {
                terminate(command);
            }
            return command.onExit().join().exitValue() == 0 || pause(COMMAND_BACKOFF);
        }

        private Process start(int number) {
            try {
                return new ProcessBuilder(
                                Executable.path(),
                                "lock",
                                "-verbose",
                                "-shell=false",
                                "-http-addr=" + urls.get(number % urls.size()),
                                "-name=job",
                                "jobs/command",
                                "sh",
                                "-c",
                                SCRIPT,
                                "job",
                                "command-" + number,
                                commandLog.toString(),
                                Double.toString(TICK.toMillis() / 1000.0),
                                Long.toString(SHORT_JOB.dividedBy(TICK)),
                                Long.toString(LONG_JOB.dividedBy(TICK)))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(commandOutput.toFile()))
                        .start();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        private static void terminate(Process command) {
            command.destroy();
            if (command.onExit()
                    .completeOnTimeout(command, 30, TimeUnit.SECONDS)
                    .join()
                    .isAlive()) {
                command.descendants().forEach(ProcessHandle::destroyForcibly);
                command.destroyForcibly();
            }
        }

        @Override
        public void close() {}
    }

    private final class JavaContender implements Client {

        private final PraetorClient client;

        JavaContender(PraetorClient client) {
            this.client = client;
        }

        @Override
        public boolean step() {
            try {
                client.locks().tryAcquire("jobs/java", Duration.ofSeconds(2)).ifPresent(this::run);
                return true;
            } catch (UncertainException | UnreachableException | RefusedException duringAFault) {
                return pause(TICK);
            }
        }

        private void run(HeldLock lock) {
            try (lock) {
                int number = javaJobs.getAndIncrement();
                long ticks = (number % 3 == 2 ? LONG_JOB : SHORT_JOB).dividedBy(TICK);
                while (ticks > 0 && tick("java-" + number, lock) && pause(TICK)) {
                    ticks--;
                }
            }
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
