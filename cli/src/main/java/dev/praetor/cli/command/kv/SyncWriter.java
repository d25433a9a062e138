package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.OptionalRequest;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateOffer;
import dev.praetor.model.candidate.CandidateOfferCodec;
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
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks, offers, applies or undoes the plan of a sync, each in one request.
 *
 * @param wholePrefix whether a write to any key under the prefix conflicts with the plan, and not only one to its keys
 * @param undoable whether to reject a change to a key with a TTL, because {@link #undo} would make it permanent
 */
record SyncWriter(
        ConsulClient client,
        ScopedRequests requests,
        StoredKeys stored,
        List<KeyChange> changes,
        boolean wholePrefix,
        boolean undoable) {

    static final String UNKNOWN_OUTCOME =
            "Either all changes were written or none. Run the command without -yes to see which.";

    /** Long enough for an election or an agent's restart. */
    static final Duration RETRY_LIMIT = Duration.ofMinutes(1);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration RESTORE_CHECK_TIMEOUT = Duration.ofSeconds(5);

    /** The default of {@code limits.kv_max_value_size}. */
    private static final int USUAL_VALUE_LIMIT = 512 << 10;

    /** Throws the error that {@link #apply} would, without writing. Warns of the checks that the cluster cannot make. */
    void check(@Unsigned long cas, Consumer<String> warn) throws ClientException {
        AgentResponse response = send(SyncRequest.CHECK_PATH, cas, "");
        if (isSupported(response)) {
            response.requireSuccess();
            return;
        }
        if (probeMissing(SyncRequest.PATH).isPresent()) {
            transaction().requireFewEnough();
        }
        warn.accept("the cluster runs Consul, so only the write checks its permissions and limits.");
        for (KeyChange change : changes) {
            if (change.newValue().length() > USUAL_VALUE_LIMIT) {
                warn.accept(KeyFiles.show(change.key()) + " has "
                        + change.newValue().length() + " bytes, and the default limit is " + USUAL_VALUE_LIMIT
                        + " (limits.kv_max_value_size).");
            }
        }
    }

    private SyncChanges body() {
        List<SyncEntry> set = new ArrayList<>();
        List<Bytes> delete = new ArrayList<>();
        for (KeyChange change : changes) {
            if (change.after() == null) {
                delete.add(Bytes.of(change.key()));
            } else {
                set.add(new SyncEntry(Bytes.of(change.key()), change.after(), 0));
            }
        }
        return new SyncChanges(set, delete);
    }

    /** Returns false if the agent lacks the endpoint, or its servers lack the method. */
    private static boolean isSupported(AgentResponse response) {
        return response.status() != 404 && response.status() != 501;
    }

    private SyncTransaction transaction() {
        return new SyncTransaction(client, requests, stored, changes, wholePrefix);
    }

    /**
     * Applies the changes unless a conflicting write came after an index.
     *
     * @return the index of the write
     */
    @Unsigned
    long apply(@Unsigned long cas, String message, Terminal terminal) throws ClientException {
        AgentResponse response = write(cas, message);
        if (isSupported(response)) {
            return indexOf(response);
        }
        @Unsigned long index = transaction().apply(cas);
        if (!message.isEmpty() && !changes.isEmpty()) {
            terminal.error().println("Warning: the cluster runs Consul, so -message is not stored.");
        }
        return index;
    }

    /**
     * Restores the values from before {@link #apply}, unless one of those keys has changed since. It sends them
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
        return writeWithRetries(
                target(SyncRequest.PATH, applied, false, "Undo the sync at index " + applied),
                new SyncChanges(set, delete));
    }

    /** Starts a candidate with the changes. */
    void offer(String id, List<Follower> canaries, @Unsigned long cas, String message) throws ClientException {
        SyncChanges body = body();
        List<Canary> instances = canaries.stream()
                .map(canary -> new Canary(canary.id().node(), canary.id().serviceId()))
                .toList();
        byte[] offer = JsonWriter.encode(
                new CandidateOffer(body.set(), body.delete(), instances), CandidateOfferCodec.INSTANCE);
        Target target = target(Candidate.PATH, cas, wholePrefix, message).with("id", id);
        RepeatedRequest.send(RETRY_LIMIT, () -> client.put(target, offer))
                .response()
                .requireSuccess();
    }

    /** Like {@link #apply}, but fails if the candidate has ended. */
    @Unsigned
    long store(String id, @Unsigned long cas, String message) throws ClientException {
        byte[] json = JsonWriter.encode(body(), SyncChangesCodec.INSTANCE);
        Target target = target(Candidate.STORE_PATH, cas, wholePrefix, message).with("id", id);
        return RepeatedRequest.send(Candidate.TTL, () -> client.put(target, json))
                .response()
                .decode(SyncResponseCodec.INSTANCE)
                .index();
    }

    /** Returns whether one of the changed keys was written after an index. */
    boolean isOverwritten(@Unsigned long written) throws ClientException {
        byte[] json = JsonWriter.encode(body(), SyncChangesCodec.INSTANCE);
        Target target = target(SyncRequest.CHECK_PATH, written, false, "");
        AgentResponse response = RepeatedRequest.send(RETRY_LIMIT, () -> client.put(target, json))
                .response();
        if (response.status() == 409) {
            return true;
        }
        response.requireSuccess();
        return false;
    }

    /** Returns whether the servers say that a snapshot was restored after an index. A conflict is their only way to say so. */
    boolean wasRestored(@Unsigned long since) {
        byte[] json = JsonWriter.encode(body(), SyncChangesCodec.INSTANCE);
        Target target = target(SyncRequest.CHECK_PATH, since, false, "");
        return OptionalRequest.send(RESTORE_CHECK_TIMEOUT, () -> Optional.of(client.put(target, json)))
                .filter(response -> response.status() == 409
                        && response.text().strip().endsWith(SyncRequest.RESTORED_AFTER + Long.toUnsignedString(since)))
                .isPresent();
    }

    /** Returns an index at which the store had all the changes, or 0 if it does not have them now. */
    @Unsigned
    long indexIfStored() throws ClientException {
        return indexIfStored(body());
    }

    /** The condition on the index makes a retry safe. It also makes it conflict with an attempt that lost its response. */
    private @Unsigned long writeWithRetries(Target target, SyncChanges body) throws ClientException {
        byte[] json = JsonWriter.encode(body, SyncChangesCodec.INSTANCE);
        RepeatedRequest.Outcome outcome = RepeatedRequest.send(RETRY_LIMIT, () -> client.put(target, json));
        @Unsigned long earlier = outcome.repeated() && outcome.response().status() == 409 ? indexIfStored(body) : 0;
        return earlier != 0 ? earlier : indexOf(outcome.response());
    }

    private @Unsigned long indexIfStored(SyncChanges body) throws ClientException {
        StoredKeys now = StoredKeys.read(
                client,
                stored.prefix(),
                key -> requests.inDatacenter("/v1/kv/" + key).with("consistent", ""));
        int start = stored.prefix().length();
        @Unsigned long index = body.setOrEmpty().isEmpty() ? now.index() : 0;
        for (SyncEntry wanted : body.setOrEmpty()) {
            DirEntry entry = now.entries().get(wanted.key().utf8().substring(start));
            if (entry == null
                    || !StoredKeys.valueOf(entry).equals(Objects.requireNonNullElse(wanted.value(), Bytes.EMPTY))) {
                return 0;
            }
            index = Math.max(index, entry.raftIndex().modifyIndex());
        }
        return body.deleteOrEmpty().stream()
                        .anyMatch(key -> now.entries().containsKey(key.utf8().substring(start)))
                ? 0
                : index;
    }

    private AgentResponse write(@Unsigned long cas, String message) throws ClientException {
        try {
            return send(SyncRequest.PATH, cas, message);
        } catch (ClientException noResponse) {
            throw unknownOutcome(noResponse);
        }
    }

    private Target target(String path, @Unsigned long cas, boolean anyKey, String message) {
        Target target = requests.inDatacenter(path)
                .with("prefix", stored.prefix())
                .with("cas", Long.toUnsignedString(cas))
                .withIfSet("message", message);
        if (!anyKey) {
            target.with("own-keys", "");
        }
        return undoable ? target.with("reject-ttl", "") : target;
    }

    private AgentResponse send(String path, @Unsigned long cas, String message) throws ClientException {
        try {
            return client.put(
                    target(path, cas, wholePrefix, message), JsonWriter.encode(body(), SyncChangesCodec.INSTANCE));
        } catch (ClientException noResponse) {
            // Consul may close the connection instead of reading a large body for a route that it lacks.
            return probeMissing(path).orElseThrow(() -> noResponse);
        }
    }

    /** Returns the agent's 404 if it lacks a route. */
    private Optional<AgentResponse> probeMissing(String path) {
        return OptionalRequest.send(PROBE_TIMEOUT, () -> Optional.of(client.get(new Target(path))))
                .filter(probe -> probe.status() == 404);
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
        return new ClientException(cause.getMessage() + "\n" + UNKNOWN_OUTCOME);
    }
}
