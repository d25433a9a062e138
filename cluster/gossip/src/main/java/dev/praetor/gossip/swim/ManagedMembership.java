package dev.praetor.gossip.swim;

/** A {@link Membership} that can be started and stopped: {@link Memberlist} or a test double. */
public interface ManagedMembership extends Membership, AutoCloseable {

    /** Starts gossiping. Call once, on the pool's thread. */
    void start();

    /** Stops without notifying other nodes. Blocks until the port is closed. Thread-safe and idempotent. */
    @Override
    void close();
}
