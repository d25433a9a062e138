package dev.praetor.gossip;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.Coord;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One member's view of a LAN or WAN gossip pool. Thread-safe. Only {@link #close} blocks. */
public interface Pool extends Membership, AutoCloseable {

    /** Returns the members that were alive when this member last ran, as addresses for {@link #join}. */
    default List<String> previousMembers() {
        return List.of();
    }

    /** Returns the number of alive or leaving members, including the local member. */
    int aliveMembers();

    /**
     * Joins the pool through a push/pull with each address.
     *
     * @param addresses addresses of the form {@code [name/]host[:port]}
     * @param ignoreOldEvents whether to suppress user events sent before the join
     * @return the number of nodes contacted; if there are none, fails with a {@link PoolException} that lists every
     *     reason: {@code 1 error occurred:\n\t* …\n\n}
     */
    Reply<Integer> join(List<String> addresses, boolean ignoreOldEvents);

    /**
     * Leaves the pool permanently. Completes when the leave has propagated or timed out. Afterwards the pool only
     * reports statistics.
     */
    Reply<Void> leave();

    /**
     * Sets whether this member is visible to the others, as it is initially. A hidden member appears to have left but
     * keeps receiving gossip, and rejoins when it becomes visible again. Has no effect after {@link #leave}.
     */
    void setVisible(boolean visible);

    /**
     * Broadcasts a user event to all members, including this one.
     *
     * @return a reply that fails with the size limit error if the name and payload are too long
     */
    Reply<Void> event(String name, byte[] payload, boolean coalesce);

    /** Replaces this member's tags. Completes when the update has been broadcast or has timed out. */
    Reply<Void> tags(Map<String, String> tags);

    /** Returns this member's network coordinate. */
    Coord coordinate();

    /** Returns a member's network coordinate, or {@code null} if it is unknown. */
    @Nullable
    Coord coordinate(String name);

    /** Installs a Base64 key in every member's keyring. */
    Reply<KeyringResult> installKey(String key, int relayFactor);

    /** Makes an installed key the primary key on every member. */
    Reply<KeyringResult> useKey(String key, int relayFactor);

    /** Removes a key from every member's keyring. */
    Reply<KeyringResult> removeKey(String key, int relayFactor);

    /** Lists the keys installed on the members. */
    Reply<KeyringResult> listKeys(int relayFactor);

    /** Returns whether gossip is encrypted. */
    boolean encrypted();

    /** Returns the key that this member encrypts with, in Base64, or an empty string if there is none. */
    default String primaryKey() {
        return keys().stream().findFirst().orElse("");
    }

    /** Returns this member's keys in Base64, the primary key first. */
    default List<String> keys() {
        return List.of();
    }

    /**
     * Replaces and stores this member's keys, unless they differ from {@code expected} by now.
     *
     * @return whether the keys were replaced
     */
    default Reply<Boolean> replaceKeys(List<String> expected, List<String> keys) {
        return Reply.of(false);
    }

    /**
     * Returns statistics under serf's names, such as {@code members}, {@code failed}, {@code left},
     * {@code health_score} and {@code event_time}.
     */
    Map<String, String> stats();

    /** Stops without leaving, so the other members see a failure. Blocks until the port is closed. Idempotent. */
    @Override
    void close();
}
