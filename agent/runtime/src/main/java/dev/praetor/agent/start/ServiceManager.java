package dev.praetor.agent.start;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.socket.DatagramSocketFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends sd_notify(3) messages to {@code NOTIFY_SOCKET}, as systemd expects with {@code Type=notify}. Each message is
 * one datagram, sent synchronously. Failures never stop the agent. Does nothing if the variable is unset. Thread-safe.
 *
 * <p>A reload ends with the same message as the start, {@code READY=1}. So reloads are reported only while the agent is
 * running: an earlier one would end the start too soon, and a later one would contradict {@code STOPPING=1}.
 */
public final class ServiceManager {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private static final String VARIABLE = "NOTIFY_SOCKET";

    private static final int MAX_SUMMARY_LENGTH = 300;

    /** Fixed texts, so the status can name them without quoting the configuration. */
    private static final List<String> SYSTEM_ERRORS = List.of(
            ": permission denied",
            ": address already in use",
            ": cannot assign requested address",
            ": no space left on device",
            ": read-only file system",
            ": no such file or directory");

    private enum State {
        STARTING,
        RUNNING,
        RELOADING,
        STOPPING
    }

    private final String socket;

    @GuardedBy("this")
    private State state = State.STARTING;

    private ServiceManager(String socket) {
        this.socket = socket;
    }

    /** Returns the service manager named in the environment. */
    public static ServiceManager of(Map<String, String> environment) {
        return new ServiceManager(environment.getOrDefault(VARIABLE, ""));
    }

    /** Reports that startup has finished. */
    public synchronized void ready() {
        advance(State.STARTING, State.RUNNING, "READY=1");
    }

    /** Reports the start of a reload. {@link #reloaded} follows, even if the reload fails. */
    public synchronized void reloading() {
        // System.nanoTime uses CLOCK_MONOTONIC, which systemd expects.
        advance(
                State.RUNNING,
                State.RELOADING,
                "RELOADING=1\nMONOTONIC_USEC=" + TimeUnit.NANOSECONDS.toMicros(System.nanoTime()));
    }

    /** Reports the end of a reload. {@code systemctl status} shows its error, if any, until the next one. */
    public synchronized void reloaded(@Nullable String error) {
        advance(
                State.RELOADING,
                State.RUNNING,
                "READY=1\nSTATUS=" + (error == null ? "" : "Reload failed: " + summary(error)));
    }

    /** Reports the error that the agent exits with, for {@code systemctl status}. */
    public void failed(String error) {
        send("STATUS=Failed: " + summary(error));
    }

    /** Omits an error's details, which may quote the configuration. Unlike the log, the status is visible to all users. */
    private static String summary(String error) {
        String first = error.strip().replaceFirst("^\\d+ errors? occurred:\\s*\\* ", "");
        String subject = first.split(":\\s|[\"\\p{Cntrl}]", 2)[0].strip();
        String cause = SYSTEM_ERRORS.stream()
                .filter(first.lines().findFirst().orElse("").toLowerCase(Locale.ROOT)::contains)
                .findFirst()
                .orElse("");
        return subject.substring(0, Math.min(subject.length(), MAX_SUMMARY_LENGTH)) + cause + " (see the log)";
    }

    /** Reports the start of the shutdown. */
    public synchronized void stopping() {
        state = State.STOPPING;
        send("STOPPING=1");
    }

    @GuardedBy("this")
    private void advance(State from, State to, String message) {
        if (state == from) {
            state = to;
            send(message);
        }
    }

    private void send(String message) {
        if (socket.isEmpty()) {
            return;
        }
        try (DatagramSocketFile manager = DatagramSocketFile.connect(path())) {
            manager.send(message.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("systemd notify failed");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A leading {@code @} denotes an abstract socket, whose name starts with a zero byte. */
    private String path() {
        return socket.startsWith("@") ? "\0" + socket.substring(1) : socket;
    }
}
