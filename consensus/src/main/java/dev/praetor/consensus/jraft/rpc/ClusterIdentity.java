package dev.praetor.consensus.jraft.rpc;

import dev.praetor.consensus.Member;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The cluster that a member belongs to. The cluster ID (its name) is derived from the node IDs of the bootstrap voters,
 * so members that bootstrap with the same list agree on it without coordination. A member that did not bootstrap adopts
 * the ID of the first member that contacts it, and rejects other IDs from then on. Thread-safe.
 *
 * <p>Until the cluster has a log, members also exchange the voter list, so it is enough to configure it on one of them.
 */
public final class ClusterIdentity {

    private final Consumer<String> store;
    private String name;
    private Supplier<List<String>> founders = List::of;
    private Consumer<List<String>> onBootstrapVoters = _ -> {};
    private Consumer<String> named = _ -> {};

    /**
     * The identity that members exchange in a handshake.
     *
     * @param name the cluster ID, or empty if the member belongs to no cluster
     * @param founders the bootstrap voters; empty once there is a log
     */
    public record Claim(String name, List<String> founders) {}

    /**
     * Creates an identity.
     *
     * @param name the cluster ID, or empty if the member belongs to no cluster yet
     * @param store persists the ID before returning; called at most once, from any thread
     */
    public ClusterIdentity(String name, Consumer<String> store) {
        this.name = name;
        this.store = store;
    }

    /**
     * Connects this identity to its member.
     *
     * @param known supplies the member's bootstrap voters; called from any thread
     * @param learnt receives another member's bootstrap voters; called from any thread and must not block
     */
    public synchronized void connect(Supplier<List<String>> known, Consumer<List<String>> learnt) {
        founders = known;
        onBootstrapVoters = learnt;
    }

    /** Calls the listener once, as soon as the member belongs to a cluster. The listener must not block. */
    public synchronized void onName(Consumer<String> listener) {
        if (name.isEmpty()) {
            named = named.andThen(listener);
            return;
        }
        listener.accept(name);
    }

    private static String name(Collection<String> ids) {
        String sorted = ids.stream().sorted().collect(Collectors.joining("\n"));
        return UUID.nameUUIDFromBytes(sorted.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns the cluster ID, or an empty string if the member belongs to no cluster yet. */
    public synchronized String name() {
        return name;
    }

    /** Adopts the ID derived from these voters. Returns false if the member belongs to another cluster. */
    public synchronized boolean begin(Collection<Member> voters) {
        return joins(name(voters.stream().map(Member::id).toList()));
    }

    /** Returns the claim to send to another member. */
    public Claim claim() {
        Supplier<List<String>> known;
        String ownName;
        synchronized (this) {
            known = founders;
            ownName = name;
        }
        return new Claim(ownName, known.get());
    }

    /** Returns whether to accept a peer with this claim. Adopts the peer's cluster ID if this member has none. */
    public boolean accepts(Claim other) {
        Consumer<List<String>> listener;
        synchronized (this) {
            if (!joins(other.name())) {
                return false;
            }
            listener = onBootstrapVoters;
        }
        if (!other.founders().isEmpty() && other.name().equals(name(other.founders()))) {
            listener.accept(other.founders());
        }
        return true;
    }

    private boolean joins(String other) {
        if (name.isEmpty() && !other.isEmpty()) {
            store.accept(other);
            name = other;
            named.accept(other);
        }
        return other.isEmpty() || name.equals(other);
    }
}
