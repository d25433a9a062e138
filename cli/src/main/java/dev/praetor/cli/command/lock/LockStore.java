package dev.praetor.cli.command.lock;

import dev.praetor.base.time.Clock;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.RenewedSession;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The KV and session requests that locks need. Thread-safe. All methods block. */
final class LockStore {

    private static final String MISSING_NODE =
            ". A session needs a node in its datacenter's catalog, so run the command"
                    + " on an agent that has joined that datacenter.";

    private final ConsulClient agent;
    private final UnaryOperator<Target> scope;
    private final RenewedSession.Context sessions;

    LockStore(RenewedSession.Context sessions) {
        this.agent = sessions.agent().get();
        this.scope = sessions.scope();
        this.sessions = sessions;
    }

    Clock clock() {
        return sessions.clock();
    }

    /** Entries and the index at which they were read. */
    record QueryResult(List<LockEntry> entries, String index) {

        @Nullable
        LockEntry first() {
            return entries.isEmpty() ? null : entries.getFirst();
        }
    }

    /**
     * Blocking query options.
     *
     * @param index wait for a change after this index; empty to return immediately
     * @param maxWait the maximum wait as a Go duration; empty for the agent's default
     * @param consistent whether to use the consistent read mode
     */
    record QueryOptions(String index, String maxWait, boolean consistent) {

        static final QueryOptions NONE = new QueryOptions("", "", false);
    }

    QueryResult get(String key, QueryOptions options) throws ClientException {
        return read(new Target("/v1/kv/" + key), options);
    }

    QueryResult list(String prefix, QueryOptions options) throws ClientException {
        return read(new Target("/v1/kv/" + prefix).with("recurse", ""), options);
    }

    private QueryResult read(Target target, QueryOptions options) throws ClientException {
        target.withIfSet("index", options.index());
        target.withIfSet("wait", options.maxWait());
        if (options.consistent()) {
            target.with("consistent", "");
        }
        AgentResponse response = agent.get(scope.apply(target));
        String index = response.headers().getOrDefault("x-consul-index", "");
        if (response.status() == 404) {
            return new QueryResult(List.of(), index);
        }
        return new QueryResult(response.objects().stream().map(LockEntry::of).toList(), index);
    }

    /** Tries to lock a key for a session and returns whether it succeeded. */
    boolean acquire(String key, String session, String flags) throws ClientException {
        return put(new Target("/v1/kv/" + key).with("flags", flags).with("acquire", session), new byte[0]);
    }

    boolean release(String key, String session, String flags) throws ClientException {
        return put(new Target("/v1/kv/" + key).with("flags", flags).with("release", session), new byte[0]);
    }

    /** Writes a key with check-and-set. Index 0 means that the key must not exist. */
    boolean write(String key, byte[] value, String flags, String casIndex) throws ClientException {
        return put(new Target("/v1/kv/" + key).with("flags", flags).with("cas", casIndex), value);
    }

    private boolean put(Target target, byte[] value) throws ClientException {
        return agent.put(scope.apply(target), value).isTrue();
    }

    boolean deleteCas(LockEntry entry) throws ClientException {
        Target target = new Target("/v1/kv/" + entry.key()).with("cas", entry.modifyIndex());
        return agent.delete(scope.apply(target)).isTrue();
    }

    void delete(String key) throws ClientException {
        agent.delete(scope.apply(new Target("/v1/kv/" + key))).requireSuccess();
    }

    /** Creates the session that will hold the lock. */
    RenewedSession createSession(String name, Map<String, ?> fields) throws LockException {
        try {
            return RenewedSession.create(sessions, name, fields);
        } catch (ClientException failure) {
            // The HTTP API has no code for this error.
            boolean noNode = String.valueOf(failure.getMessage()).endsWith("Missing node registration)");
            throw new LockException("failed to create session: ", failure, noNode ? MISSING_NODE : "");
        }
    }
}
