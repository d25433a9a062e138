package dev.praetor.gossip.swim;

import dev.praetor.gossip.Member;
import java.net.InetSocketAddress;

/**
 * A node as memberlist knows it.
 *
 * @param meta the metadata as received, which is compared byte by byte and never re-encoded
 */
public record Node(String name, InetSocketAddress address, byte[] meta, State state, Member.Versions versions) {

    /** The node states, in the order of their wire values. */
    public enum State {
        ALIVE(0),
        SUSPECT(1),
        DEAD(2),
        LEFT(3);

        private final int number;

        State(int number) {
            this.number = number;
        }

        /** Returns the wire value. */
        public int number() {
            return number;
        }
    }
}
