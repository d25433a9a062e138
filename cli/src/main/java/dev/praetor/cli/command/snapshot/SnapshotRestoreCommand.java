package dev.praetor.cli.command.snapshot;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Progress;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.snapshot.SkippedDataCodec;
import dev.praetor.model.wire.Codecs;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** {@code snapshot restore}: uploads a snapshot, which replaces the cluster state. */
public final class SnapshotRestoreCommand implements Command {

    private static final String SKIP_UNKNOWN = "skip-unknown";

    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> skipUnknown = flags.bool(
            SKIP_UNKNOWN,
            "Drops and lists the record types, config entry kinds and config entry fields that Praetor does not "
                    + "know, instead of rejecting the snapshot. A dropped field can change routes or permissions.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    public SnapshotRestoreCommand() {
        flags.extensions(SKIP_UNKNOWN);
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        String file = FileArgument.of(rest, terminal);
        ConsulClient client = requests.connect(terminal);
        try (InputStream archive = SnapshotInputFile.openArgument(file, "restore", terminal)) {
            Target target = requests.target(SnapshotSaveCommand.PATH, terminal);
            if (skipUnknown.get()) {
                target = target.with(SKIP_UNKNOWN, "true");
            }
            AgentResponse response;
            long size = SnapshotInputFile.isRegular(file) ? new File(file).length() : 0;
            try (Progress progress = Progress.start(terminal, done -> status(done, size))) {
                response = client.put(target, progress.counting(archive)).requireSuccess();
            }
            terminal.out().println("Restored snapshot");
            String warning = response.headers().get("x-praetor-warning");
            if (warning != null) {
                terminal.error().println("Warning: " + warning);
            }
            // Consul ignores the parameter, and sends no body.
            if (skipUnknown.get() && response.body().length > 0) {
                response.decode(Codecs.list(SkippedDataCodec.INSTANCE))
                        .forEach(data -> terminal.out().println("Skipped " + data.describe()));
            }
            return 0;
        } catch (ClientException e) {
            terminal.error().println("Error restoring snapshot: " + e.getMessage());
        } catch (IOException missing) {
            terminal.error().println("Error opening snapshot file: " + missing.getMessage());
        }
        return 1;
    }

    private static String status(long sent, long size) {
        return size > 0 && sent >= size
                ? "Waiting for the servers to restore the snapshot"
                : "Uploading snapshot: " + Progress.bytes(sent, size);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor snapshot restore [options] FILE

              Replaces the entire cluster state (KV store, catalog, sessions, prepared
              queries, ACLs and everything else) with the contents of a snapshot. The
              restore is atomic: if it fails, nothing changes.

                  $ praetor snapshot restore backup.snap

              If FILE is -, reads standard input. Use this for an encrypted snapshot:

                  $ age -d -i KEY backup.snap.age | praetor snapshot restore -\
            """);
    }
}
