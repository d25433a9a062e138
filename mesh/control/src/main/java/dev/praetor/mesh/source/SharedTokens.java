package dev.praetor.mesh.source;

import dev.praetor.base.reply.Reply;
import dev.praetor.mesh.graph.Watch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The tokens of the streams that share a graph, any of which can read its inputs. Confined to the graph's executor. */
final class SharedTokens {

    private final Grant.Audience audience;
    private final Grants grants;
    private final SequencedMap<String, List<Runnable>> holders = new LinkedHashMap<>();
    private String last = "";

    SharedTokens(Grant.Audience audience, Grants grants) {
        this.audience = audience;
        this.grants = grants;
    }

    /** Adds a token. The callback runs when the token may have been deleted or changed. */
    Watch add(String token, Runnable onSuspect) {
        holders.computeIfAbsent(token, _ -> new ArrayList<>(1)).add(onSuspect);
        last = token;
        return () -> holders.computeIfPresent(token, (_, callbacks) -> {
            callbacks.remove(onSuspect);
            return callbacks.isEmpty() ? null : callbacks;
        });
    }

    /** Returns the token for the next read. */
    String current() {
        return holders.isEmpty() ? last : holders.firstEntry().getKey();
    }

    /** Prefers the other tokens from now on, and has this token's streams resolve it again. */
    void suspect(String token) {
        List<Runnable> callbacks = holders.get(token);
        if (callbacks != null) {
            holders.putLast(token, callbacks);
            callbacks.forEach(Runnable::run);
        }
    }

    /**
     * Returns whether a token still belongs to the audience. If it does not, a response that it has just read may show
     * the other streams too much or too little. Thread-safe.
     */
    Reply<Boolean> stillBelongs(String token) {
        return audience.onlyToken() != null
                ? Reply.of(true)
                : grants.resolve(token).map(grant -> grant.audience().equals(audience));
    }
}
