package dev.praetor.cli.command.watch;

/** Receives the results of a command-line watch. Called on the watch's thread. */
interface WatchSubscriber {

    /** Handles a result, given as compact JSON. Returns whether to keep watching. */
    boolean changed(String index, byte[] result) throws InterruptedException;

    /** The command's exit code after {@link #changed} has returned false. */
    int exitCode();
}
