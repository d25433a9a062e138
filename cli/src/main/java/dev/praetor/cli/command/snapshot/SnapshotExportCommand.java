package dev.praetor.cli.command.snapshot;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.time.Clock;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.cli.terminal.Tty;
import dev.praetor.consensus.jraft.StoredState;
import dev.praetor.consensus.jraft.storage.Remedies;
import dev.praetor.protocol.snapshot.Recipients;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.server.ServerData;
import dev.praetor.server.snapshot.StateArchive;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** {@code snapshot export}: converts a stopped server's files to a snapshot. */
public final class SnapshotExportCommand implements Command {
    private static final int INCOMPLETE = 2;

    private final FlagSet flags = new FlagSet();
    private final RecipientFlag recipient = new RecipientFlag(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> paths = CommandSetup.parse(arguments, flags, terminal);
        if (paths.size() != 2 || paths.contains("")) {
            return terminal.fail("Expected one directory and the name of the snapshot file, got " + paths);
        }
        Recipients recipients = recipient.get(terminal);
        boolean piped = paths.getLast().equals(FileArgument.STANDARD_STREAM);
        if (piped && terminal.isProcess() && Tty.isStdoutTty()) {
            return terminal.fail(
                    "Error exporting snapshot: standard output is a terminal; redirect it, or name a file");
        }
        try {
            Path source = Path.of(paths.getFirst());
            StoredState stored =
                    piped ? print(source, recipients, terminal.rawOut()) : save(source, recipients, paths.getLast());
            stored.warnings().forEach(warning -> terminal.error().println("Warning: " + warning + "."));
            (piped ? terminal.error() : terminal.out())
                    .println("Exported " + (stored.complete() ? "" : "incomplete ") + "snapshot to index "
                            + Long.toUnsignedString(StateStreamWriter.index(stored.state())));
            return stored.complete() ? 0 : INCOMPLETE;
        } catch (IOException e) {
            return terminal.fail("Error exporting snapshot: " + Remedies.describe(e));
        } catch (MemoryLimitException e) {
            return terminal.fail("Error exporting snapshot: the server's state does not fit in this command's heap."
                    + " Raise the limit, for example with PRAETOR_JAVA_OPTIONS=-Xmx4g");
        }
    }

    /** The file could replace one of the server's, and might belong to root. */
    private static void requireOutside(Path source, Path file) throws IOException {
        Path parent = Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file)
                .toRealPath();
        for (Path directory : ServerData.directoriesOf(source)) {
            if (parent.startsWith(directory)) {
                throw new IOException(file + " is inside " + directory + "; choose a file outside that directory");
            }
        }
    }

    private static StoredState print(Path source, Recipients recipients, PrintStream out) throws IOException {
        StoredState stored = ServerData.read(source);
        archive(stored, recipients).writeTo(out);
        if (out.checkError()) {
            throw new IOException("cannot write to standard output");
        }
        return stored;
    }

    private static StoredState save(Path source, Recipients recipients, String name) throws IOException {
        requireOutside(source, Path.of(name));
        StoredState stored = ServerData.read(source);
        if (!stored.complete() && Files.exists(Path.of(name))) {
            throw new IOException("the data is incomplete, and " + name + " exists; choose another name");
        }
        try (UnverifiedFile file = new UnverifiedFile(name)) {
            archive(stored, recipients).writeTo(file);
            if (recipients.isEmpty()) {
                try (InputStream written = SnapshotInputFile.open(file.finish())) {
                    ArchiveReader.read(written, _ -> {});
                }
            }
            file.commit();
        }
        return stored;
    }

    private static SavedSnapshot.Archive archive(StoredState stored, Recipients recipients) throws IOException {
        return recipients.encrypt(StateArchive.of(stored.state(), stored.term(), List.of(), Clock.SYSTEM));
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor snapshot export [options] DIRECTORY FILE

              Saves a snapshot from the data directory of a stopped server, or from a
              directory that a repair has set aside. It needs no agent or token, and does
              not change the directory. If FILE is -, it writes to standard output.

                  $ praetor snapshot export /var/lib/praetor rescued.snap

              Warnings say how the snapshot may differ from the cluster's data. If the log
              is damaged, the snapshot ends before the damage, and the exit status is 2.\
            """, new FlagSet(), flags);
    }
}
