package dev.praetor.client.keys;

import dev.praetor.client.HeldLock;
import dev.praetor.client.Key;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Transaction;
import dev.praetor.client.Versioned;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects operations and sends them in one request. Not thread-safe. */
public final class ClientTransaction implements Transaction {

    /** The servers' limit. */
    private static final int MAX_OPERATIONS = 128;

    private final Cluster cluster;
    private final List<Operation> operations = new ArrayList<>();

    public ClientTransaction(Cluster cluster) {
        this.cluster = cluster;
    }

    public Transaction add(Operation operation) {
        operations.add(operation);
        return this;
    }

    @Override
    public Transaction put(String key, String value) {
        return put(Key.text(key), value);
    }

    @Override
    public <T> Transaction put(Key<T> key, T value) {
        return add(Operation.put(key.name(), key.encode(value)));
    }

    @Override
    public <T> Transaction replace(Versioned<T> seen, T value) {
        return add(Operation.replace(new ClientKeys(cluster).replacement(seen, value)));
    }

    @Override
    public Transaction delete(String key) {
        return add(Operation.delete(key));
    }

    @Override
    public Transaction unchanged(Versioned<?> seen) {
        return add(Operation.checkIndex(seen.key().name(), seen.index()));
    }

    @Override
    public Transaction under(HeldLock lock) {
        return add(Operation.checkSession(lock.key(), lock.session()));
    }

    @Override
    public void commit() {
        AgentResponse response = send();
        if (!isCommitted(operations, response)) {
            throw refused(operations, response, " Read the changed keys again and retry.");
        }
    }

    @Override
    public boolean tryCommit() {
        return isCommitted(operations, send());
    }

    /**
     * Interprets the response to a transaction.
     *
     * @return false if a condition does not hold or a lock is taken
     * @throws RefusedException for any other error, such as a missing permission
     */
    public static boolean isCommitted(List<Operation> operations, AgentResponse response) {
        if (response.status() == 409 && !response.isConflict()) {
            String advice = response.isDeniedTransaction() ? " Use an ACL token with the required permissions." : "";
            throw refused(operations, response, advice);
        }
        return response.status() == 200;
    }

    private static RefusedException refused(List<Operation> operations, AgentResponse response, String advice) {
        return new RefusedException("Nothing was written: " + describeErrors(operations, response) + "." + advice);
    }

    /** Returns a response with status 200, or 409 if the transaction was rolled back. */
    private AgentResponse send() {
        if (operations.isEmpty()) {
            return new AgentResponse(200, Map.of(), new byte[0]);
        }
        if (operations.size() > MAX_OPERATIONS) {
            throw new IllegalArgumentException("The transaction has " + operations.size() + " operations; the limit is "
                    + MAX_OPERATIONS + ". Nothing was sent.");
        }
        AgentResponse response = send(cluster, operations);
        if (response.status() == 200) {
            cluster.loops().awaitWrite(operations.stream().map(Operation::key).toList());
        }
        return response;
    }

    /** Sends up to 128 operations. Returns a response with status 200, or 409 if the transaction was rolled back. */
    public static AgentResponse send(Cluster cluster, List<Operation> operations) {
        Request request = Request.put("/v1/txn", operations.toString());
        AgentResponse response = cluster.send(request, RetryPolicy.NEVER);
        Map<?, ?> fields = response.json() instanceof Map<?, ?> map ? map : Map.of();
        if (response.status() == 409 && fields.get("Errors") instanceof List) {
            return response;
        }
        if (response.status() != 200) {
            throw response.toRefusedException(request);
        }
        if (!fields.containsKey("Results")) {
            throw response.toUncertainException(request);
        }
        return response;
    }

    private static String describeErrors(List<Operation> operations, AgentResponse response) {
        Object errors = response.json() instanceof Map<?, ?> fields ? fields.get("Errors") : null;
        return errors instanceof List<?> all
                ? all.stream().map(error -> describeError(operations, error)).collect(Collectors.joining("; "))
                : response.text();
    }

    private static String describeError(List<Operation> operations, @Nullable Object error) {
        if (error instanceof Map<?, ?> fields && fields.get("OpIndex") instanceof BigDecimal number) {
            return operations.get(number.intValue()).description() + " (" + fields.get("What") + ")";
        }
        return String.valueOf(error);
    }
}
