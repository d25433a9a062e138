package dev.praetor.interop.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.cli.CommandLine;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.client.HeldLock;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.RefusedException;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.regex.Pattern;

/** A program that waits for the lock under a prefix, and then works until it is told to stop. Thread-safe. */
final class LockContender implements AutoCloseable {

    private static final Logger CLIENT_LOG = Logger.getLogger("dev.praetor.client");
    private static final Pattern JOB = Pattern.compile("working as (\\d+)\n");

    /** Numbers the starts and stops of all contenders. */
    private static final AtomicLong EVENTS = new AtomicLong();

    private static final long NEVER = Long.MAX_VALUE;

    enum Kind {
        COMMAND_LOCK,
        COMMAND_SEMAPHORE,
        JAVA_LOCK,
        JAVA_ELECTION
    }

    private final AtomicLong startedAt = new AtomicLong(NEVER);
    private final AtomicLong stoppedAt = new AtomicLong(NEVER);
    private final ByteArrayOutputStream output = new ByteArrayOutputStream() {
        @Override
        public void flush() {
            String text = toString(UTF_8);
            if (text.contains("working")) {
                startedAt.compareAndSet(NEVER, EVENTS.incrementAndGet());
            }
            // The command reports its job's end before it releases the lock.
            if (text.contains("stopped") || text.contains("signal: ")) {
                stoppedAt.compareAndSet(NEVER, EVENTS.incrementAndGet());
            }
        }
    };
    private final PrintStream out = new PrintStream(output, true, UTF_8);
    private final Runnable stop;

    LockContender(Kind kind, SecuredAgent agent, String token, String prefix) {
        stop = switch (kind) {
            case COMMAND_LOCK -> runCommand(agent, token, prefix, 1);
            case COMMAND_SEMAPHORE -> runCommand(agent, token, prefix, 2);
            case JAVA_LOCK -> acquire(agent.builder().token(token).build(), prefix + "/.lock");
            case JAVA_ELECTION -> lead(agent.builder().token(token).build(), prefix + "/.lock");
        };
    }

    private Runnable runCommand(SecuredAgent agent, String token, String prefix, int limit) {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                out,
                out,
                Map.of("CONSUL_HTTP_ADDR", agent.url(), "CONSUL_HTTP_TOKEN", token));
        List<String> arguments = List.of("lock", "-n=" + limit, prefix, "echo working as $$; exec sleep 600");
        Thread.startVirtualThread(() -> {
            int status = CommandLine.run(arguments, terminal);
            out.println(output().contains("signal: ") ? "stopped" : status == 1 ? "rejected" : "exited");
        });
        return () -> JOB.matcher(output())
                .results()
                .forEach(job -> ProcessHandle.current()
                        .children()
                        .filter(child -> child.pid() == Long.parseLong(job.group(1)))
                        .forEach(ProcessHandle::destroy));
    }

    private Runnable acquire(PraetorClient client, String key) {
        Thread.startVirtualThread(() -> {
            try {
                HeldLock lock = client.locks().acquire(key);
                out.println("working");
                lock.onLost(() -> reportStop(lock));
            } catch (RefusedException refused) {
                out.println("rejected: " + refused.getMessage());
            }
        });
        return client::close;
    }

    /** An election reports errors only in the log, which all clients share. */
    private Runnable lead(PraetorClient client, String key) {
        StreamHandler warnings = new StreamHandler() {
            @Override
            public void publish(LogRecord entry) {
                if (entry.getLevel().equals(Level.WARNING) && entry.getThrown() instanceof RefusedException refused) {
                    out.println("rejected: " + refused.getMessage());
                }
            }
        };
        CLIENT_LOG.addHandler(warnings);
        client.locks().lead(key, lock -> {
            out.println("working");
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException lost) {
                reportStop(lock);
            }
        });
        return () -> {
            CLIENT_LOG.removeHandler(warnings);
            client.close();
        };
    }

    private void reportStop(HeldLock lock) {
        out.println(lock.isHeld() ? "notified, but still held" : "stopped");
    }

    /** Returns what has happened so far: {@code working}, {@code stopped} or {@code rejected}, and any errors. */
    String output() {
        return output.toString(UTF_8);
    }

    /** Returns the position of its first start among the events of all contenders. */
    long startedAt() {
        return startedAt.get();
    }

    /** Like {@link #startedAt}, for its first stop. */
    long stoppedAt() {
        return stoppedAt.get();
    }

    @Override
    public void close() {
        stop.run();
    }
}
