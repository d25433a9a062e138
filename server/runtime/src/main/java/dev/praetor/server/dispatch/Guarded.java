package dev.praetor.server.dispatch;

/** A long-running operation that rechecks its token's permissions when they may have changed. */
interface Guarded {

    /** Called after tokens, policies or roles change, on the threads that evaluate watches. */
    void recheck();
}
