package dev.praetor.client.time;

import java.util.concurrent.ThreadFactory;

/** Creates daemon threads. */
public record DaemonThreadFactory(String name) implements ThreadFactory {

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
