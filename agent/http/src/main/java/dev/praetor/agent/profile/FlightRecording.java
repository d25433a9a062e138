package dev.praetor.agent.profile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/**
 * A Java Flight Recorder recording that runs from {@link #start} to {@link #finish} or {@link #close}. Not thread-safe.
 */
final class FlightRecording implements AutoCloseable {

    private final Recording recording;

    private FlightRecording(Recording recording) {
        this.recording = recording;
    }

    /**
     * Starts recording. The first call in a process blocks for a few hundred milliseconds.
     *
     * @param events the period by event name; zero for non-periodic events
     */
    static FlightRecording start(Map<String, Duration> events) {
        Recording recording = new Recording();
        recording.setToDisk(true);
        events.forEach((name, period) -> {
            if (period.isZero()) {
                recording.enable(name).withoutThreshold().withStackTrace();
            } else {
                recording.enable(name).withPeriod(period).withStackTrace();
            }
        });
        recording.start();
        return new FlightRecording(recording);
    }

    /** Stops recording and passes each event to the consumer. Blocks. */
    void finish(Consumer<RecordedEvent> events) throws IOException {
        Path file = dump();
        try (RecordingFile in = new RecordingFile(file)) {
            while (in.hasMoreEvents()) {
                events.accept(in.readEvent());
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Stops recording and returns the JFR file's content. Blocks. */
    byte[] finish() throws IOException {
        Path file = dump();
        try {
            return Files.readAllBytes(file);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private Path dump() throws IOException {
        Path file = Files.createTempFile("profile", ".jfr");
        recording.stop();
        recording.dump(file);
        recording.close();
        return file;
    }

    /** Discards the recording. */
    @Override
    public void close() {
        recording.close();
    }
}
