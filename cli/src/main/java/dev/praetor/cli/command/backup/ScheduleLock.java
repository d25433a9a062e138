package dev.praetor.cli.command.backup;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.DeniedReads;
import dev.praetor.cli.command.LockKey;
import dev.praetor.cli.command.RenewedSession;
import dev.praetor.cli.format.Fields;
import dev.praetor.model.backup.BackupReportCodec;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The lock that elects the active snapshot agent. Its value is the schedule's status, from which the next holder
 * continues. Not thread-safe.
 */
final class ScheduleLock {

    private final String key;
    private final RenewedSession.Context sessions;
    private final DeniedReads denials;
    private CompletableFuture<Void> loss = CompletableFuture.completedFuture(null);
    private @Nullable RenewedSession session;
    private byte[] value = new byte[0];

    ScheduleLock(RenewedSession.Context sessions, String key) {
        this.sessions = sessions;
        this.key = key;
        this.denials = new DeniedReads(sessions.clock());
    }

    /** Acquires the lock if it is free, without waiting. */
    boolean tryAcquire() throws ClientException {
        Map<String, @Nullable Object> entry = read();
        if (!entry.isEmpty() && !LockKey.matches(entry)) {
            throw new ClientException(
                    "the key " + GoQuote.quote(key) + " exists and is not a lock; choose another lock_key");
        }
        if (!Fields.text(entry, "Session").isEmpty()) {
            return false;
        }
        value = Base64.getDecoder().decode(Fields.text(entry, "Value"));
        session = RenewedSession.create(sessions, "Consul Snapshot Agent", Map.of());
        loss = session.whenUnconfirmed();
        boolean acquired = false;
        try {
            acquired = write("acquire") && !loss.isDone();
            return acquired;
        } finally {
            if (!acquired) {
                closeSession();
            }
        }
    }

    /** Runs a task before another agent can get the lock, even if a request hangs. The task must not block. */
    void onLoss(Runnable task) {
        var _ = loss.thenRun(task);
    }

    boolean isHeld() throws ClientException {
        if (session == null || loss.isDone()) {
            return false;
        }
        try {
            return Fields.text(read(), "Session").equals(session.id());
        } catch (ClientException failure) {
            if (denials.isLostAfter(failure.status())) {
                return false;
            }
            throw failure;
        }
    }

    /** Returns the status that the previous holder stored, or nothing if the value is not a status. */
    List<BackupStatus> storedStatuses() {
        try {
            return value.length == 0
                    ? List.of()
                    : JsonReader.decode(value, BackupReportCodec.INSTANCE, JsonMode.LENIENT)
                            .statuses();
        } catch (JsonException foreign) {
            return List.of();
        }
    }

    /** Stores the status unless the lock has been lost. */
    void store(byte[] report) throws ClientException {
        value = report;
        write("acquire");
    }

    /** Releases the lock with a final status. */
    void release(byte[] report) {
        value = report;
        try {
            write("release");
        } catch (ClientException unreachable) {
            // The end of the session releases it too, after the lock delay.
        }
        closeSession();
    }

    private Map<String, @Nullable Object> read() throws ClientException {
        AgentResponse response = sessions.agent().get().get(new Target("/v1/kv/" + key));
        Map<String, @Nullable Object> entry = response.status() == 404
                ? Map.of()
                : response.objects().stream().findFirst().orElse(Map.of());
        denials.reset();
        return entry;
    }

    private boolean write(String operation) throws ClientException {
        if (session == null) {
            return false;
        }
        Target target = new Target("/v1/kv/" + key).with("flags", LockKey.FLAGS).with(operation, session.id());
        return Boolean.TRUE.equals(sessions.agent().get().put(target, value).json());
    }

    private void closeSession() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
