package dev.praetor.cli.command.exec;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.base.time.Timers;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.ScopeFlags;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.AgentName;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.NodeFilter;
import dev.praetor.cli.command.RenewedSession;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.process.Interruption;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * {@code exec}: runs a command on remote nodes and prints their output until no node has responded for the wait time
 * (cli.md section 2.2).
 */
public final class ExecCommand implements Command {

    private final FlagSet commandFlags = new FlagSet().withChildAt(0);
    private final NodeFilter filter = new NodeFilter(commandFlags);
    private final Setting<String> prefix =
            commandFlags.string("prefix", "_rexec", "KV prefix under which the job and its results are stored.");
    private final Setting<Boolean> shell =
            commandFlags.bool("shell", true, "Runs the command through a shell on each node.");
    private final Setting<Duration> wait = commandFlags.duration(
            "wait", Duration.ofSeconds(2), "Stops after this much time passes without a response from any node.");
    private final Setting<Duration> replication = commandFlags.duration(
            "wait-repl",
            Duration.ofMillis(200),
            "Time to wait for the job to replicate to all servers before firing the event.");
    private final Setting<Boolean> verbose = commandFlags.bool("verbose", "Prints progress messages.");
    private final ClientFlags client = new ClientFlags();
    private final ScopeFlags scope = new ScopeFlags(false);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest =
                CommandSetup.parse(arguments, commandFlags.and(client.flags()).and(scope.serverFlags()), terminal);
        JobSpec job;
        try {
            job = job(rest, terminal);
        } catch (IOException e) {
            return terminal.fail("Failed to read stdin: " + e.getMessage());
        }
        if (job.isEmpty()) {
            return failWithHelp(terminal, "Must specify a command to execute");
        }
        String usageError = filter.usageError();
        if (!usageError.isEmpty()) {
            return terminal.fail(usageError);
        }
        ConsulClient agent = CommandSetup.connect(client, terminal);
        AgentName.of(agent, terminal);
        try {
            return runJob(agent, job, terminal);
        } catch (ClientException e) {
            return terminal.fail(e.getMessage());
        }
    }

    private JobSpec job(List<String> rest, Terminal terminal) throws IOException {
        boolean script = rest.size() == 1 && rest.getFirst().equals("-");
        byte[] text = script ? terminal.in().readAllBytes() : new byte[0];
        String line = script || !shell.get() ? "" : String.join(" ", rest);
        return new JobSpec(line, script || shell.get() ? List.of() : rest, text, wait.get());
    }

    private int runJob(ConsulClient agent, JobSpec job, Terminal terminal) throws ClientException {
        CompletableFuture<String> interruption = Interruption.of(terminal);
        UnaryOperator<Target> applyScope = target -> scope.applyScope(target, terminal);
        try (OwnedTimers timers = new SleepingTimers("session-timers");
                RenewedSession session = session(agent, applyScope, timers)) {
            progress(terminal, "Created remote execution session: " + session.id());
            JobKeys keys = new JobKeys(agent, applyScope, prefix.get(), session.id());
            try {
                keys.create(job);
                progress(terminal, "Uploaded remote execution spec");
                TimeUnit.NANOSECONDS.sleep(replication.get().toNanos());
                progress(terminal, "Fired remote execution event: " + fire(agent, session.id()));
                return report(keys, interruption, terminal);
            } finally {
                keys.remove();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private RenewedSession session(ConsulClient agent, UnaryOperator<Target> applyScope, Timers timers)
            throws ClientException {
        try {
            // The agent's node is not registered in another datacenter.
            Map<String, ?> fields = scope.hasDatacenter()
                    ? Map.of(
                            "Behavior",
                            "delete",
                            "Checks",
                            List.of(),
                            "NodeChecks",
                            List.of(),
                            "Node",
                            serverNode(agent))
                    : Map.of("Behavior", "delete");
            return RenewedSession.create(
                    new RenewedSession.Context(() -> agent, applyScope, Clock.SYSTEM, timers), "Remote Exec", fields);
        } catch (ClientException e) {
            throw new ClientException("Failed to create session: " + e.getMessage());
        }
    }

    /** Returns the node name of a healthy server in the target datacenter. */
    private String serverNode(ConsulClient agent) throws ClientException {
        List<Map<String, @Nullable Object>> servers;
        try {
            servers = agent.get(scope.datacenter(new Target("/v1/health/service/consul").with("passing", "1")))
                    .objects();
        } catch (ClientException e) {
            throw new ClientException("Failed to find Consul server in remote datacenter: " + e.getMessage());
        }
        if (servers.isEmpty()) {
            throw new ClientException("Failed to find Consul server in remote datacenter");
        }
        return Fields.text(Fields.object(servers.getFirst().get("Node")), "Node");
    }

    private String fire(ConsulClient agent, String session) throws ClientException {
        byte[] body = IndentedJson.compact(new TreeMap<>(Map.of("Prefix", prefix.get(), "Session", session)));
        Target target = scope.datacenter(filter.apply(new Target("/v1/event/fire/_rexec")));
        try {
            return Fields.text(agent.put(target, body).object(), "ID");
        } catch (ClientException e) {
            throw new ClientException("Failed to fire event: " + e.getMessage());
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the interruption is delivered through the queue
    private int report(JobKeys keys, CompletableFuture<String> interruption, Terminal terminal)
            throws InterruptedException {
        long started = System.nanoTime();
        BlockingQueue<JobResponse> responses = new LinkedBlockingQueue<>();
        interruption.thenRun(() -> responses.add(new JobResponse.Interrupted()));
        JobReport report = new JobReport(terminal, verbose.get());
        Thread reader = Thread.ofVirtual()
                .name("responses")
                .start(() -> new ResponseReader(keys, responses::add).run(wait.get()));
        try {
            JobResponse response = responses.poll(wait.get().toNanos(), TimeUnit.NANOSECONDS);
            while (response != null) {
                if (!report.handle(response)) {
                    return 1;
                }
                response = responses.poll(wait.get().toNanos(), TimeUnit.NANOSECONDS);
            }
        } finally {
            reader.interrupt();
        }
        int code = report.printSummary();
        progress(
                terminal, String.format(Locale.ROOT, "Completed in %.2f seconds", (System.nanoTime() - started) / 1e9));
        return code;
    }

    private void progress(Terminal terminal, String step) {
        if (verbose.get()) {
            terminal.out().println(step);
            terminal.out().flush();
        }
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor exec [options] [-|command...]

              Runs a command on all nodes, or on those that match the filters, and prints
              their output. Pass '-' to read a script from standard input. Only agents with
              disable_remote_exec = false run the command.

                  $ praetor exec -service='^web$' uptime\
            """, client.flags().and(scope.serverFlags()), commandFlags);
    }
}
