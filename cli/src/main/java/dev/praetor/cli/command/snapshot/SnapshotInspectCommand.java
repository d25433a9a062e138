package dev.praetor.cli.command.snapshot;

import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/** {@code snapshot inspect}: shows the number and size of a snapshot's records. */
public final class SnapshotInspectCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<String> format = flags.string("format", "pretty", "Output format: pretty or json.");
    private final Setting<Boolean> details =
            flags.bool("kvdetails", false, "Also reports the size of the keys, by prefix.");
    private final Setting<Long> depth =
            flags.integer("kvdepth", 2, "Number of path segments by which -kvdetails groups keys.");
    private final Setting<String> filter =
            flags.string("kvfilter", "", "Restricts -kvdetails to keys with this prefix.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        String file = FileArgument.parse(arguments, flags, terminal);
        SnapshotReadResult<SnapshotStats> read =
                new SnapshotReadResult<>(new SnapshotStats(details.get(), depth.get(), filter.get()));
        try (InputStream input = SnapshotInputFile.openArgument(file, "inspect", terminal)) {
            Path path = Path.of(file);
            if (String.valueOf(path.getFileName()).equalsIgnoreCase("state.bin")) {
                read.readUnpacked(input, path.resolveSibling("meta.json"), SnapshotStats::read);
            } else {
                read.read(input, SnapshotStats::read);
            }
        } catch (IOException missing) {
            return terminal.fail("Error opening snapshot file: " + missing.getMessage());
        }
        if (!read.error().isEmpty()) {
            return terminal.fail(read.error());
        }
        InspectReport report = new InspectReport(read.meta(), read.result());
        switch (format.get()) {
            case "pretty" -> terminal.out().print(report.pretty());
            case "json" -> terminal.out().print(report.json());
            default -> {
                return terminal.fail("Error outputting enhanced snapshot data: Unknown format: " + format.get());
            }
        }
        return 0;
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor snapshot inspect [options] FILE

              Shows a snapshot's metadata, and the number and size of its records by type.

                  $ praetor snapshot inspect backup.snap

              If FILE is -, reads standard input. Use this for an encrypted snapshot:

                  $ age -d -i KEY backup.snap.age | praetor snapshot inspect -

              FILE can also be the state.bin of an unpacked snapshot, or of a snapshot in
              Consul's data directory. Its meta.json must be in the same directory.\
            """, new FlagSet(), flags);
    }
}
