package dev.praetor.gossip;

/** Receives pool events in order. Runs on the pool's thread and must not block. */
public interface PoolListener {

    void member(MemberEvent event);

    void event(UserEvent event);
}
