package dev.praetor.gossip;

import dev.praetor.base.task.Tasks;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Fans pool events out to listeners that are created after the pool. Each listener receives the events that occur after
 * it is added, on the pool's thread. Listeners may be added from any thread.
 */
public final class PoolHub implements PoolListener {

    private final List<PoolListener> listeners = new CopyOnWriteArrayList<>();

    public void add(PoolListener listener) {
        listeners.add(listener);
    }

    @Override
    public void member(MemberEvent event) {
        listeners.forEach(listener -> Tasks.run("gossip_listener", () -> listener.member(event)));
    }

    @Override
    public void event(UserEvent event) {
        listeners.forEach(listener -> Tasks.run("gossip_listener", () -> listener.event(event)));
    }

    @Override
    public void suspected(String member) {
        listeners.forEach(listener -> Tasks.run("gossip_listener", () -> listener.suspected(member)));
    }

    @Override
    public void refuted(String member) {
        listeners.forEach(listener -> Tasks.run("gossip_listener", () -> listener.refuted(member)));
    }
}
