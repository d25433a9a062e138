package dev.praetor.server.leader;

/**
 * A task that runs only on the leader. All methods run on the leader's executor, one at a time; starts and stops
 * alternate.
 */
public interface LeaderTask {

    /**
     * Called when this server becomes the leader. Every write carries the term, so that nothing is written after
     * another server takes over.
     */
    void start(long term);

    /** Called when the whole state is replaced during this server's term. Restarts the task by default. */
    default void restored(long term) {
        stop();
        start(term);
    }

    /** Tells a Raft task, before it starts and on each change, whether a migration has paused the other tasks. */
    default void setPaused(boolean paused) {}

    /** Called when this server loses leadership or shuts down. */
    void stop();
}
