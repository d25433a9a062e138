package dev.praetor.cli.command.snapshot;

import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.model.snapshot.SnapshotMetaCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.state.snapshot.StateStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** {@code snapshot decode}: prints each record of a snapshot as a line of JSON. */
public final class SnapshotDecodeCommand implements Command {

    private final FlagSet flags = ReportFormat.alwaysJson(new FlagSet());

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        String file = FileArgument.parse(arguments, flags, terminal);
        SnapshotReadResult<Terminal> result = new SnapshotReadResult<>(terminal);
        try (InputStream first = SnapshotInputFile.openArgument(file, "decode", terminal)) {
            if (SnapshotInputFile.isRegular(file)) {
                // The first pass verifies the snapshot and reads its metadata. The second prints the records.
                try (InputStream second = SnapshotInputFile.open(file)) {
                    result.read(first, (_, _) -> {});
                    if (result.error().isEmpty()) {
                        header(terminal, result.meta());
                        result.read(second, SnapshotDecodeCommand::print);
                    }
                }
            } else {
                // A pipe is verified as it is printed, because a temporary copy would put decrypted secrets on disk.
                result.read(first, meta -> header(terminal, meta), SnapshotDecodeCommand::print);
            }
        } catch (IOException missing) {
            return terminal.fail("Error opening snapshot file: " + missing.getMessage());
        }
        return result.error().isEmpty() ? 0 : terminal.fail(result.error());
    }

    private static void header(Terminal terminal, SnapshotMeta meta) {
        line(terminal, "SnapshotHeader", JsonWriter.encode(meta, SnapshotMetaCodec.INSTANCE));
    }

    private static void print(Terminal terminal, InputStream state) throws IOException {
        StateStream stream = new StateStream(state, RecordNames::of);
        stream.header();
        for (byte[] record = stream.next(); record != null; record = stream.next()) {
            line(terminal, RecordNames.of(record[0] & 0xff), RecordJson.of(record));
        }
    }

    private static void line(Terminal terminal, String type, byte[] json) {
        JsonWriter out = new JsonWriter(json.length + 64);
        out.beginObject();
        out.key("Data");
        out.raw(json);
        out.key("Type");
        out.string(type);
        out.endObject();
        byte[] line = out.toByteArray();
        terminal.out().write(line, 0, line.length);
        terminal.out().write('\n');
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor snapshot decode [options] FILE

              Prints the contents of a snapshot as JSON lines: the snapshot's metadata, then
              the type and data of each record. The output includes secrets, such as ACL
              tokens.

                  $ praetor snapshot decode backup.snap

              If FILE is -, reads standard input. Use this for an encrypted snapshot:

                  $ age -d -i KEY backup.snap.age | praetor snapshot decode -\
            """, new FlagSet(), flags);
    }
}
