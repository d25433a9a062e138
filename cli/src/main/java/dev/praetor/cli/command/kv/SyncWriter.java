package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.OptionalRequest;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.SyncChanges;
import dev.praetor.model.kv.SyncChangesCodec;
import dev.praetor.model.kv.SyncEntry;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.kv.SyncResponseCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies or undoes the plan of a sync, each in one write.
 *
 * @param undoable whether to reject a change to a key with a TTL, because {@link #undo} would make it permanent
 */
record SyncWriter(
        ConsulClient client, ScopedRequests requests, StoredKeys stored, List<KeyChange> changes, boolean undoable) {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Applies the changes unless a key under the prefix changed after an index.
     *
     * @return the index of the write
     */
    @Unsigned
    long apply(@Unsigned long cas, String message, Terminal terminal) throws ClientException {
        List<SyncEntry> set = new ArrayList<>();
        List<Bytes> delete = new ArrayList<>();
        for (KeyChange change : changes) {
            if (change.after() == null) {
                delete.add(Bytes.of(change.key()));
            } else {
                set.add(new SyncEntry(Bytes.of(change.key()), change.after(), 0));
            }
        }
        AgentResponse response = send(new SyncChanges(set, delete), cas, message);
        // The agent lacks the endpoint, or its servers lack the method.
        if (response.status() != 404 && response.status() != 501) {
            return indexOf(response);
        }
        @Unsigned long index = new SyncTransaction(client, requests, stored, changes).apply(cas);
        if (!message.isEmpty() && !changes.isEmpty()) {
            terminal.error()
                    .println("Warning: the cluster runs Consul or an older Praetor, so -message is not stored.");
        }
        return index;
    }

    /**
     * Restores the values from before {@link #apply}, unless a key under the prefix has changed since. It sends them
     * itself instead of using {@code rollback}, so that it also works for keys without history.
     *
     * @return the index of the write
     */
    @Unsigned
    long undo(@Unsigned long applied) throws ClientException {
        List<SyncEntry> set = new ArrayList<>();
        List<Bytes> delete = new ArrayList<>();
        for (KeyChange change : changes) {
            DirEntry before = change.before();
            if (before == null) {
                delete.add(Bytes.of(change.key()));
            } else {
                set.add(new SyncEntry(before.key(), before.value(), before.flags()));
            }
        }
        return indexOf(send(new SyncChanges(set, delete), applied, "Undo the sync at index " + applied));
    }

    private AgentResponse send(SyncChanges body, @Unsigned long cas, String message) throws ClientException {
        Target target = requests.inDatacenter(SyncRequest.PATH)
                .with("prefix", stored.prefix())
                .with("cas", Long.toUnsignedString(cas))
                .withIfSet("message", message);
        if (undoable) {
            target.with("reject-ttl", "");
        }
        try {
            return client.put(target, JsonWriter.encode(body, SyncChangesCodec.INSTANCE));
        } catch (ClientException noResponse) {
            // Consul may close the connection instead of reading a large body for a route that it lacks.
            return OptionalRequest.send(PROBE_TIMEOUT, () -> Optional.of(client.get(new Target(SyncRequest.PATH))))
                    .filter(probe -> probe.status() == 404)
                    .orElseThrow(() -> unknownOutcome(noResponse));
        }
    }

    private static @Unsigned long indexOf(AgentResponse response) throws ClientException {
        try {
            return response.decode(SyncResponseCodec.INSTANCE).index();
        } catch (ClientException e) {
            throw withOutcome(e);
        }
    }

    /** Adds a note to an error response that does not prove that nothing was written. */
    static ClientException withOutcome(ClientException error) {
        return error.status() >= 500 && error.status() != 507 ? unknownOutcome(error) : error;
    }

    static ClientException unknownOutcome(ClientException cause) {
        return new ClientException(cause.getMessage()
                + "\nEither all changes were written or none. Run the command without -yes to see which.");
    }
}
