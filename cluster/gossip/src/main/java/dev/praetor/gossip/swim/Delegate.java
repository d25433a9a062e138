package dev.praetor.gossip.swim;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The layer above memberlist, which is serf. Called only on the pool's thread, one call at a time. It may call
 * {@link Membership} from a callback; such calls take effect after the callback returns.
 */
public interface Delegate {

    /** Returns the local node's metadata, at most {@code limit} bytes. */
    byte[] meta(int limit);

    /** Handles a {@code user} message from a packet or stream, without its type byte. The delegate owns the array. */
    void message(byte[] message, InetSocketAddress from);

    /**
     * Returns broadcasts to piggyback on a packet. Each counts as one transmission.
     *
     * @param overhead the extra bytes per message, including the type byte
     * @param limit the total bytes available
     */
    List<byte[]> broadcasts(int overhead, int limit);

    /** Returns the delegate's state for a push/pull. */
    byte[] localState(boolean join);

    /** Merges the delegate's state from a push/pull. Malformed state is logged and ignored. */
    void remoteState(byte[] state, boolean join);

    void joined(Node node);

    void left(Node node);

    void updated(Node node);

    /** Called when a node that is in contact with the pool accuses another, and again for each confirmation. */
    default void suspected(String name) {}

    /** Called when a suspect is alive again. */
    default void refuted(String name) {}

    /** Called when another node claims the name of a known node. */
    void conflict(Node known, Node other);

    /**
     * Returns whether two nodes with the same name are one agent that changed its address. Returns false if the agent
     * cannot be identified.
     */
    default boolean isSameAgent(Node known, Node other) {
        return false;
    }

    /** Returns the reason to reject the nodes of a join push/pull, or {@code null} to accept them. */
    @Nullable
    String rejectMerge(List<Node> nodes);

    /** Returns the reason to reject an alive message, or {@code null} to accept it. */
    @Nullable
    String rejectAlive(Node node);

    /** Returns the payload for a ping ack. */
    byte[] ackPayload();

    /** Called when a node acknowledges a direct probe in time. */
    void probed(Node node, Duration roundTrip, byte[] acknowledgement);
}
