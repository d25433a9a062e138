package dev.praetor.consensus.jraft.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.consensus.Member;
import dev.praetor.model.recovery.ClusterIds;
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

    @GuardedBy("this")
    private String name;

    @GuardedBy("this")
    private Supplier<List<String>> bootstrapVoters = List::of;

    @GuardedBy("this")
    private Consumer<List<String>> onBootstrapVoters = _ -> {};

    @GuardedBy("this")
    private Consumer<String> nameListener = _ -> {};

    @GuardedBy("this")
    private Consumer<String> onNewerGeneration = _ -> {};

    /**
     * The identity that members exchange in a handshake.
     *
     * @param name the cluster ID, or empty if the member belongs to no cluster
     * @param bootstrapVoters the bootstrap voters; empty once there is a log
     */
    public record Claim(String name, List<String> bootstrapVoters) {}

    /**
     * Creates an identity.
     *
     * @param name the cluster ID, or empty if the member belongs to no cluster yet
     * @param store persists the ID before returning; called from any thread
     */
    public ClusterIdentity(String name, Consumer<String> store) {
        this.name = name;
        this.store = store;
    }

    /**
     * Connects this identity to its member.
     *
     * @param voterSupplier supplies the member's bootstrap voters; called from any thread
     * @param voterListener receives another member's bootstrap voters; called from any thread and must not block
     */
    public synchronized void connect(Supplier<List<String>> voterSupplier, Consumer<List<String>> voterListener) {
        bootstrapVoters = voterSupplier;
        onBootstrapVoters = voterListener;
    }

    /** Calls the listener as soon as the member belongs to a cluster, and after each recovery. It must not block. */
    public synchronized void onName(Consumer<String> listener) {
        nameListener = nameListener.andThen(listener);
        if (!name.isEmpty()) {
            listener.accept(name);
        }
    }

    /** Sets the listener for the IDs of later generations that peers present. It must not block. */
    public synchronized void onNewerGeneration(Consumer<String> listener) {
        onNewerGeneration = listener;
    }

    /** Stores the current ID again. */
    public synchronized void save() {
        store.accept(name);
    }

    /** Moves to a later generation of the cluster. Existing connections are not affected. */
    public synchronized void advance(String newer) {
        store.accept(newer);
        name = newer;
        nameListener.accept(newer);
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
    public synchronized boolean bootstrap(Collection<Member> voters) {
        return adoptOrMatch(name(voters.stream().map(Member::id).toList()));
    }

    /** Returns the claim to send to another member. */
    public Claim claim() {
        Supplier<List<String>> voterSupplier;
        String ownName;
        synchronized (this) {
            voterSupplier = bootstrapVoters;
            ownName = name;
        }
        return new Claim(ownName, voterSupplier.get());
    }

    /** Notifies the listener if a peer belongs to a later generation of this cluster. */
    public synchronized void observe(Claim other) {
        if (ClusterIds.supersedes(other.name(), name)) {
            onNewerGeneration.accept(other.name());
        }
    }

    /** Returns whether to accept a peer with this claim. Adopts the peer's cluster ID if this member has none. */
    public boolean accepts(Claim other) {
        Consumer<List<String>> listener;
        synchronized (this) {
            if (!adoptOrMatch(other.name())) {
                observe(other);
                return false;
            }
            listener = onBootstrapVoters;
        }
        if (!other.bootstrapVoters().isEmpty() && other.name().equals(name(other.bootstrapVoters()))) {
            listener.accept(other.bootstrapVoters());
        }
        return true;
    }

    @GuardedBy("this")
    private boolean adoptOrMatch(String other) {
        if (name.isEmpty() && !other.isEmpty()) {
            store.accept(other);
            name = other;
            nameListener.accept(other);
        }
        return other.isEmpty() || name.equals(other);
    }
}
