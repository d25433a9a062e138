package dev.praetor.cli.command.backup;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.SnapshotAgentConfig;
import dev.praetor.agent.start.Logs;
import dev.praetor.agent.start.StartException;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.snapshot.SnapshotDownload;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.process.Interruption;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.server.backup.BackupAttempt;
import dev.praetor.server.backup.SnapshotOwner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** {@code snapshot agent}: saves snapshots on a schedule, or once. */
public final class SnapshotAgentCommand implements Command {

    /** How long a signal waits for the lock's release and the deregistration, which need a responsive agent. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private final SnapshotAgentFlags flags = new SnapshotAgentFlags();
    private final ClientFlags client = new ClientFlags();

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (arguments.isEmpty()) {
            return terminal.fail(help());
        }
        FlagSet all = flags.flags().and(client.flags());
        List<String> rest = CommandSetup.parse(arguments, all, terminal);
        if (!rest.isEmpty()) {
            return terminal.fail("Too many arguments (expected 0, got " + rest.size() + ")");
        }
        try {
            SnapshotAgentConfig config = flags.load(terminal.environment());
            // The files supply the defaults of the connection flags, so the command line is applied again after them.
            config.connection()
                    .forEach((name, value) -> CommandSetup.parse(List.of("-" + name + "=" + value), all, terminal));
            CommandSetup.parse(arguments, all, terminal);
            return run(config, terminal);
        } catch (ConfigException | StartException | ClientException failure) {
            return terminal.fail("Error starting the snapshot agent: " + failure.getMessage());
        }
    }

    private int run(SnapshotAgentConfig config, Terminal terminal) throws StartException, ClientException {
        try (Logs logs = Logs.open(config.logging(), "consul-snapshot", terminal.out());
                AgentConnection agent = new AgentConnection(client, config, terminal)) {
            logs.start();
            Target target = agent.inDatacenter("/v1/snapshot");
            SavedSnapshot.Archive source = out ->
                    SnapshotDownload.copy(agent.client(), config.stale() ? target.with("stale", "") : target, out);
            return config.plan().interval().isZero()
                    ? saveOnce(config.plan(), source, agent::owner, terminal)
                    : runDaemon(new SnapshotDaemon(agent, config.daemon(), config.plan(), source), terminal);
        }
    }

    private static int saveOnce(BackupPlan plan, SavedSnapshot.Archive source, SnapshotOwner owner, Terminal terminal) {
        int exitCode = 0;
        Instant now = Instant.now();
        for (Destination destination : plan.destinations()) {
            String error =
                    BackupAttempt.run(destination, source, owner, now, plan).error();
            if (!error.isEmpty()) {
                terminal.error().println("Error at " + destination.name() + ": " + error);
                exitCode = 1;
            }
        }
        return exitCode;
    }

    private static int runDaemon(SnapshotDaemon daemon, Terminal terminal) {
        CompletableFuture<String> signal = Interruption.of(terminal);
        FutureTask<Void> running = new FutureTask<>(daemon, null) {
            @Override
            protected void done() {
                signal.complete("");
            }
        };
        Thread.ofPlatform().daemon().name("snapshot-agent").start(running);
        try {
            try {
                signal.get();
            } catch (InterruptedException interrupted) {
                // A program that runs this command in a thread stops it with an interrupt.
            }
            daemon.stop();
            running.get(SHUTDOWN_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            return 0;
        } catch (ExecutionException failure) {
            terminal.error().println("The snapshot agent failed: " + failure.getCause());
        } catch (TimeoutException | InterruptedException unfinished) {
            terminal.error().println("The agent did not respond; the lock is released when its session expires");
        }
        return 1;
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor snapshot agent [options]

              Saves snapshots on a schedule to a directory or an S3 bucket, and deletes old
              ones. Several snapshot agents can run at once: a lock elects the active one.

                  $ praetor snapshot agent -local-path=/backups -interval=1h -retain=30
                  $ praetor snapshot agent -config-file=snapshot.hcl

              With -interval=0, it saves one snapshot and exits. To let the servers take the
              snapshots without this process, set snapshot_agent.embedded in their
              configuration.\
            """, client.flags(), flags.flags());
    }
}
