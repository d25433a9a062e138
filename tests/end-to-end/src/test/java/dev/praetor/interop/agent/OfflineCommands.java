package dev.praetor.interop.agent;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs the commands that work on a server's files. Their output goes to a file beside the data directory. */
public final class OfflineCommands {
    private OfflineCommands() {}

    public static ExternalProgram.Result repair(Path data, String... flags) {
        List<String> command = new ArrayList<>(List.of(Executable.path(), "operator", "raft", "repair"));
        command.addAll(List.of(flags));
        command.add(data.toString());
        return run(data, command);
    }

    /** The output goes beside the snapshot instead, because the source may be inside a data directory. */
    public static ExternalProgram.Result export(Path source, Path snapshot, String... flags) {
        List<String> command = new ArrayList<>(List.of(Executable.path(), "snapshot", "export"));
        command.addAll(List.of(flags));
        command.addAll(List.of(source.toString(), snapshot.toString()));
        return run(snapshot, command);
    }

    private static ExternalProgram.Result run(Path sibling, List<String> command) {
        return ExternalProgram.runToExit(
                Duration.ofMinutes(2), Objects.requireNonNull(sibling.getParent()), Map.of(), command);
    }
}
