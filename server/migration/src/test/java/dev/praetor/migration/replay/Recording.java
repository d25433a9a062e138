package dev.praetor.migration.replay;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/**
 * A real Consul's log, with snapshots taken along the way. {@code record.py} in the test resources writes them.
 *
 * @param directory its name starts with the release, such as {@code 1.21}
 */
public record Recording(Path directory) {
    private static final MsgpackFields FIELDS =
            new MsgpackFields(List.of("Data", "Extensions", "Index", "Term", "Type"), List.of(2, 3, 4, 0, 1));

    public static Recording of(String release) {
        try {
            return new Recording(Path.of(Objects.requireNonNull(Recording.class.getResource("/replay/" + release))
                    .toURI()));
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    int release() {
        return 100 + Integer.parseInt(directory.getFileName().toString().substring(2, 4));
    }

    boolean has(int snapshot) {
        return Files.exists(directory.resolve(snapshot + ".snap"));
    }

    public InputStream snapshot(int number) throws IOException {
        return new ByteArrayInputStream(Files.readAllBytes(directory.resolve(number + ".snap")));
    }

    public long index(int snapshot) throws IOException {
        return ArchiveReader.read(snapshot(snapshot), _ -> {}).meta().index();
    }

    /** Returns the entries that lead from one snapshot to another. */
    public List<LogEntry> between(int from, int to) throws IOException {
        return log().subList((int) index(from), (int) index(to));
    }

    List<LogEntry> log() throws IOException {
        List<LogEntry> log = new ArrayList<>();
        try (InputStream file = new GZIPInputStream(Files.newInputStream(directory.resolve("log.gz")))) {
            for (MsgpackReader in = new MsgpackReader(file.readAllBytes()); in.hasRemaining(); ) {
                log.add(entry(in));
            }
        }
        return log;
    }

    private static LogEntry entry(MsgpackReader in) {
        Bytes[] bytes = {Bytes.EMPTY, Bytes.EMPTY};
        long[] numbers = new long[3];
        in.beginStruct(FIELDS);
        for (int field = in.nextField(); field >= 0; field = in.nextField()) {
            if (field < bytes.length) {
                bytes[field] = Objects.requireNonNullElse(in.bytes(), Bytes.EMPTY);
            } else {
                numbers[field - bytes.length] = in.int64();
            }
        }
        return new LogEntry(numbers[0], numbers[1], (int) numbers[2], bytes[0], bytes[1]);
    }

    @Override
    public String toString() {
        return directory.getFileName().toString();
    }
}
