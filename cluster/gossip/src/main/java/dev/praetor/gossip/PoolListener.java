package dev.praetor.gossip;

/** Receives pool events in order. Runs on the pool's thread and must not block. */
public interface PoolListener {

    void member(MemberEvent event);

    void event(UserEvent event);

    /** Called, possibly more than once, when a member has failed a probe. It may still refute that. */
    default void suspected(String member) {}

    /** Called when a suspected member has shown that it is alive. */
    default void refuted(String member) {}
}
