package dev.praetor.cli.command.migrate;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoDuration;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.migration.ConsulServerStatus;
import dev.praetor.model.migration.MigrationOptions;
import dev.praetor.model.migration.MigrationRequest;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.MigrationStatusBuilder;
import dev.praetor.model.migration.TakeoverCheck;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** {@code migrate run} and {@code migrate back}. */
public final class MigrateCommand implements Command {

    /** The subcommand, with the phase and the product that it leads to. */
    public enum Direction {
        RUN("run", "active", "Praetor"),
        BACK("back", "standby", "Consul");

        private final String operation;
        private final String phase;
        private final String product;

        Direction(String operation, String phase, String product) {
            this.operation = operation;
            this.phase = phase;
            this.product = product;
        }
    }

    /** The exit code if Praetor is in charge, but its state was not shown to equal Consul's. */
    private static final int UNVERIFIED = 2;

    private final Direction direction;
    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = new ReportFormat(flags);
    private final Setting<Duration> maxPause = flags.duration(
            "max-pause",
            Duration.ofMillis(MigrationRequest.DEFAULT_MAX_PAUSE_MS),
            "Cancels the migration if it pauses writes for longer than this.");
    private final Setting<Boolean> dryRun = flags.bool("dry-run", "Stops after the rehearsal, without pausing writes.");
    private final Setting<Boolean> force = flags.bool(
            "force", "Continues even if the rehearsal needs over two thirds of -max-pause. Skips no other check.");
    private final Setting<Boolean> settingsChecked = flags.bool(
            "settings-checked", "Confirms that \"migrate check -config-dir\" has passed on a Consul server.");
    private final ScopedRequests requests = ScopedRequests.forAgent(flags);

    public MigrateCommand(Direction direction) {
        this.direction = direction;
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (!format.accepts(requests.parse(arguments, terminal), terminal)) {
            return 1;
        }
        if (!maxPause.get().isPositive()) {
            return terminal.fail("-max-pause must be positive, but is " + GoDuration.format(maxPause.get()));
        }
        MigrationClient servers = new MigrationClient(requests.connect(terminal));
        MigrationStatus before;
        try {
            before = servers.status();
        } catch (ClientException e) {
            return terminal.fail("Error reading the migration status: " + e.getMessage());
        }
        MigrationStatus after;
        try (MigrationProgress progress = new MigrationProgress(servers, terminal)) {
            after = migrate(servers, progress);
        } catch (ClientException e) {
            return terminal.fail(e.getMessage());
        }
        terminal.out()
                .println(format.isJson() ? StatusText.json(after) : method(before, after) + summary(before, after));
        if (!format.isJson()) {
            Lists.orEmpty(after.warnings()).forEach(warning -> terminal.out().println("Warning: " + warning + "."));
        }
        return after.check() != null && after.check().failed() && direction == Direction.RUN ? UNVERIFIED : 0;
    }

    private MigrationStatus migrate(MigrationClient servers, MigrationProgress progress) throws ClientException {
        AgentResponse response;
        try {
            response = servers.send(
                    direction.operation,
                    new MigrationOptions(maxPause.get(), dryRun.get(), force.get(), settingsChecked.get()));
        } catch (ClientException e) {
            return withVoterWarnings(servers, findOutcome(String.valueOf(e.getMessage()), progress));
        }
        if (response.status() >= 500) {
            return withVoterWarnings(servers, findOutcome(response.text().strip(), progress));
        }
        if (response.status() != 200) {
            throw new ClientException(response.text().strip());
        }
        return MigrationClient.decode(response);
    }

    /** Only the response to a handback names Consul's non-voters. A dry run repeats it, and changes nothing. */
    private MigrationStatus withVoterWarnings(MigrationClient servers, MigrationStatus status) {
        if (direction != Direction.BACK || dryRun.get()) {
            return status;
        }
        try {
            AgentResponse repeated =
                    servers.send(direction.operation, new MigrationOptions(maxPause.get(), true, false, false));
            return status.withWarnings(
                    Lists.orEmpty(MigrationClient.decode(repeated).warnings()));
        } catch (ClientException e) {
            return status.withWarnings(
                    List.of("Consul's voters could not be checked. Run \"consul operator raft list-peers\""));
        }
    }

    /** The servers carry on after a disconnect, a timeout or a leader change. */
    private MigrationStatus findOutcome(String error, MigrationProgress progress) throws ClientException {
        if (dryRun.get()) {
            return findRehearsal(error, progress);
        }
        MigrationStatus status = progress.awaitOutcome();
        if (status == null) {
            throw new ClientException("The outcome is unknown: " + error
                    + "\nThe migration may still finish. Run \"praetor migrate status\" against another server.");
        }
        if (!status.phase().equals(direction.phase)) {
            throw new ClientException("The migration did not finish: " + error + "\n" + StatusText.pretty(status));
        }
        return status;
    }

    /** Rehearsing with a large state outlasts the request. Only the leader that ran it knows the result. */
    private static MigrationStatus findRehearsal(String error, MigrationProgress progress) throws ClientException {
        MigrationStatus status = progress.isRunning() ? progress.awaitOutcome() : null;
        if (status == null || status.copyMs() == 0 || !status.error().isEmpty()) {
            throw new ClientException("Error rehearsing the migration: "
                    + (status == null || status.error().isEmpty() ? error : status.error()));
        }
        return MigrationStatusBuilder.from(status).pauseMs(status.copyMs()).build();
    }

    private String method(MigrationStatus before, MigrationStatus after) {
        String method = StatusText.method(after);
        return method.isEmpty() || before.phase().equals(direction.phase) ? "" : "Method: " + method + ".\n";
    }

    private String summary(MigrationStatus before, MigrationStatus after) {
        if (!after.phase().equals(direction.phase)) {
            return "The rehearsal copied the state in " + StatusText.pause(after) + ". Writes were not paused.";
        }
        // A leader that finished another's migration does not know when the pause began.
        String pause = after.pauseMs() == 0 ? "" : " Writes were paused for " + StatusText.pause(after) + ".";
        String result = before.phase().equals(direction.phase)
                ? direction.product + " is already in charge."
                : direction.product + " is now in charge." + pause;
        if (direction == Direction.BACK) {
            return result + "\nPraetor's servers are on standby. To remove them, run \"praetor leave\" on each.";
        }
        TakeoverCheck check = after.check();
        if (check != null) {
            result += "\n" + check.describe() + (check.failed() ? ".\n" + TakeoverCheck.ADVICE : "") + ".";
        }
        String names =
                after.consulServers().stream().map(ConsulServerStatus::name).collect(Collectors.joining(", "));
        return names.isEmpty()
                ? result
                : result + "\nRetire Consul's servers now, because their stale reads lag: " + names
                        + "\nRun \"consul leave\" on each, and keep its data directory for \"praetor migrate back\".";
    }

    @Override
    public String help() {
        String description = switch (direction) {
            case RUN -> """
                Usage: praetor migrate run [options]

                  Takes over from Consul's servers. Run it against a server that was started
                  with migration { from_consul = true }. It copies the state, follows Consul's
                  log, pauses writes briefly and makes Praetor the leader. If the log cannot be
                  replayed, it copies the state during the pause. If it fails, Consul stays in
                  charge.

                  It then saves a snapshot of Consul's final state, and compares the result
                  with it. It exits with 2 if Praetor is in charge, but the states differ or
                  could not be compared.
                """;
            case BACK -> """
                Usage: praetor migrate back [options]

                  Hands the datacenter and its current state back to Consul's servers. First
                  start them on their old data directories and join them. A majority must be
                  following; see "praetor migrate status".
                """;
        };
        return requests.help(description + "\n  It is safe to repeat, and the servers continue if it is interrupted.");
    }
}
