package dev.praetor.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/** Observes the calls of {@code FileChannel.force} in this JVM, with a flight recording. */
public final class FileSyncs {

    /** The code to observe. */
    public interface Action {
        void run() throws IOException;
    }

    private FileSyncs() {}

    /** Runs an action, and returns the paths in a directory tree that were synced meanwhile, in order. */
    public static List<Path> under(Path directory, Action action) throws IOException {
        Path events = Files.createTempFile("syncs", ".jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            action.run();
            recording.dump(events);
            return RecordingFile.readAllEvents(events).stream()
                    .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                    .map(event -> event.getString("path"))
                    .filter(Objects::nonNull)
                    .map(Path::of)
                    .filter(path -> path.startsWith(directory))
                    .toList();
        } finally {
            Files.delete(events);
        }
    }
}
