package dev.praetor.agent.start;

import dev.praetor.base.socket.DatagramSocketFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends sd_notify(3) messages to {@code NOTIFY_SOCKET}, as systemd expects with {@code Type=notify}. Each message is
 * one datagram, sent synchronously. Failures never stop the agent. Does nothing if the variable is unset. Thread-safe.
 */
public final class ServiceManager {

    private static final Logger log = LoggerFactory.getLogger("agent");

    private static final String VARIABLE = "NOTIFY_SOCKET";

    private final String socket;

    private ServiceManager(String socket) {
        this.socket = socket;
    }

    /** Returns the service manager named in the environment. */
    public static ServiceManager of(Map<String, String> environment) {
        return new ServiceManager(environment.getOrDefault(VARIABLE, ""));
    }

    /** Reports that startup or a reload has finished. */
    public void ready() {
        send("READY=1");
    }

    /** Reports the start of a reload. {@link #ready} follows, even if the reload fails. */
    public void reloading() {
        // System.nanoTime uses CLOCK_MONOTONIC, which systemd expects.
        send("RELOADING=1\nMONOTONIC_USEC=" + TimeUnit.NANOSECONDS.toMicros(System.nanoTime()));
    }

    /** Reports the start of the shutdown. */
    public void stopping() {
        send("STOPPING=1");
    }

    private void send(String state) {
        if (socket.isEmpty()) {
            return;
        }
        try (DatagramSocketFile manager = DatagramSocketFile.connect(path())) {
            manager.send(state.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            log.atDebug().addKeyValue("error", e.getMessage()).log("systemd notify failed");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A leading {@code @} denotes an abstract socket, whose name starts with a zero byte. */
    private String path() {
        return socket.startsWith("@") ? "\0" + socket.substring(1) : socket;
    }
}
