package dev.praetor.interop.doctor;

import dev.praetor.interop.xds.EnvoyBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An Envoy process. Tests give {@code connect envoy} the flag {@code -bootstrap}, because it would replace their JVM. */
record Envoy(Process process) implements AutoCloseable {
    static Envoy start(Path directory, String bootstrap) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "envoy", ".json"), bootstrap);
        return new Envoy(new ProcessBuilder(
                        EnvoyBinary.path(), "-c", file.toString(), "--disable-hot-restart", "--concurrency", "1")
                .redirectErrorStream(true)
                .redirectOutput(Path.of(file + ".log").toFile())
                .start());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
