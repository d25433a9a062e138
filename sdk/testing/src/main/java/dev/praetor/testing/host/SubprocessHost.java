package dev.praetor.testing.host;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Runs the servers in a subprocess on a newer JDK. The subprocess exits with this process. Each request and response is
 * one line of URL-encoded words.
 */
final class SubprocessHost implements Host {

    private static final String MAIN = "dev.praetor.embedded.Main";

    private final Process process;
    private final BufferedWriter requests;
    private final BufferedReader responses;

    SubprocessHost(Path javaHome) {
        try {
            process = new ProcessBuilder(
                            javaHome.resolve("bin").resolve("java").toString(),
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-D" + InProcessHost.NO_NATIVE_CODE + "=true",
                            "-cp",
                            ServerJar.file().toString(),
                            MAIN)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException cause) {
            throw new UncheckedIOException("cannot start the server process", cause);
        }
        requests = new BufferedWriter(new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8));
        responses = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    }

    @Override
    public synchronized String call(String... words) {
        try {
            requests.write(Arrays.stream(words)
                    .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                    .collect(Collectors.joining(" ")));
            requests.newLine();
            requests.flush();
            String response = responses.readLine();
            if (response == null) {
                throw new IllegalStateException("the server process has exited");
            }
            int space = response.indexOf(' ');
            String text = URLDecoder.decode(response.substring(space + 1), StandardCharsets.UTF_8);
            if (response.startsWith("failed")) {
                throw new IllegalArgumentException(text);
            }
            return text;
        } catch (IOException cause) {
            throw new UncheckedIOException("the server process is not responding", cause);
        }
    }

    @Override
    public synchronized void close() {
        if (!process.isAlive()) {
            return;
        }
        try {
            requests.close();
            process.waitFor();
        } catch (IOException e) {
            process.destroyForcibly();
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
