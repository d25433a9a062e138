package dev.praetor.agent.stream;

import dev.praetor.base.reply.Outcome;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.auth.Permissions;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The tokens that have {@link OutageCopies}. Reports a token that was deleted or may have lost a permission, which the
 * agent could not find out during an outage. Thread-safe.
 */
final class CopyTokens {

    private static final int MAX_TOKENS = 1024;

    /** The fingerprint of a token whose permissions have not arrived yet. */
    private static final String UNRESOLVED = "";

    /** The fingerprint of each token's permissions. */
    private final ConcurrentMap<String, String> tokens = new ConcurrentHashMap<>();

    private final Set<String> resolving = ConcurrentHashMap.newKeySet();
    private final ClientReads.Context agent;
    private final TokenWatches watches;
    private final BooleanSupplier inOutage;
    private final Consumer<String> onRevoked;
    private volatile boolean closed;

    CopyTokens(ClientReads.Context agent, TokenWatches watches, BooleanSupplier inOutage, Consumer<String> onRevoked) {
        this.agent = agent;
        this.watches = watches;
        this.inOutage = inOutage;
        this.onRevoked = onRevoked;
    }

    boolean hasRoomFor(String token) {
        return tokens.containsKey(token) || tokens.size() < MAX_TOKENS;
    }

    void add(String token) {
        if (tokens.putIfAbsent(token, UNRESOLVED) == null) {
            checkToken(token);
        }
    }

    Set<String> all() {
        return Collections.unmodifiableSet(tokens.keySet());
    }

    void forget(String token) {
        if (tokens.remove(token) != null) {
            onRevoked.accept(token);
        }
        watches.stop(token);
    }

    void checkAll() {
        tokens.keySet().forEach(this::checkToken);
    }

    private void checkToken(String token) {
        if (!resolving.add(token)) {
            return;
        }
        agent.permissions().of(token).whenDone(outcome -> {
            resolving.remove(token);
            switch (outcome) {
                case Outcome.Success<Permissions>(Permissions granted) -> compare(token, granted);
                case Outcome.Failure<Permissions>(Throwable cause) -> {
                    if (ErrorCode.of(cause).revokesAccess()) {
                        forget(token);
                    }
                }
            }
        });
    }

    private void compare(String token, Permissions granted) {
        if (granted.isFallback()) {
            return;
        }
        Authorizer authorizer = granted.authorizer();
        String previous = tokens.replace(token, authorizer.fingerprint());
        boolean readsAll =
                authorizer.allowsAll(Resource.SERVICE, Access.READ) && authorizer.allowsAll(Resource.NODE, Access.READ);
        if (previous != null
                && !previous.equals(UNRESOLVED)
                && !previous.equals(authorizer.fingerprint())
                && !readsAll) {
            forget(token);
        } else if (previous != null && granted.hasToken() && !closed && !inOutage.getAsBoolean()) {
            watches.start(token, () -> forget(token));
        }
    }

    void close() {
        closed = true;
        tokens.keySet().forEach(watches::stop);
    }
}
