package dev.praetor.server.replication;

import dev.praetor.model.wire.Unsigned;

/** Receives the results of the replication rounds for one kind of object. Called on the leader's executor. */
public interface RoundObserver {

    /** Ignores all events. */
    RoundObserver NONE = new RoundObserver() {};

    /** Called when replication has caught up to an index of the primary. */
    default void succeeded(@Unsigned long index) {}

    /** Called when replication failed in whole or in part. */
    default void failed(String cause) {}
}
