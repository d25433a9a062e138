package dev.praetor.base.process;

import dev.praetor.base.go.GoExec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs the system's tools. A user's command needs {@link ChildProcess}, which can stop its descendants too. */
public final class Programs {
    /** Enough for the NAT table of a busy Kubernetes node. */
    private static final int MAX_OUTPUT_BYTES = 32 << 20;

    private static final int MAX_ERROR_CHARS = 64 << 10;

    private Programs() {}

    /**
     * Runs a program and returns the start of its standard output and standard error.
     *
     * @throws IOException with that output if the program fails
     */
    public static String output(List<String> command) throws IOException {
        return output(command, "");
    }

    /** Like {@link #output(List)}, with the program's standard input. */
    public static String output(List<String> command, String input) throws IOException {
        Process process;
        try {
            process = Launcher.builder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new IOException(GoExec.startFailure(command.getFirst()), e);
        }
        Thread.startVirtualThread(() -> write(process, input));
        try (InputStream in = process.getInputStream()) {
            String output = new String(in.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8).strip();
            in.transferTo(OutputStream.nullOutputStream());
            int status = process.waitFor();
            if (status != 0) {
                String start = output.substring(0, Math.min(output.length(), MAX_ERROR_CHARS));
                throw new IOException(String.join(" ", command) + ": " + GoExec.exitText(status) + ": " + start);
            }
            return output;
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + command.getFirst(), e);
        }
    }

    /** Starts a program whose output is discarded, and does not wait for it. */
    public static Process startSilently(List<String> command) throws IOException {
        return Launcher.builder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Like {@link #startSilently}, but out of reach of signals to this process's group where {@code setsid} exists. */
    public static Process startDetached(List<String> command) throws IOException {
        return startSilently(Launcher.grouped(command));
    }

    private static void write(Process process, String input) {
        try (OutputStream out = process.getOutputStream()) {
            out.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException exited) {
            // The program's status and output say why it stopped reading.
        }
    }
}
