package dev.praetor.gossip.serf;

import dev.praetor.gossip.swim.PoolThread;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * The threads and services that a pool runs on.
 *
 * @param thread owns the pool's state
 * @param random confined to that thread
 * @param disk runs disk I/O in order, one task at a time
 * @param background runs tasks that may block for a long time
 * @param onClose shuts down the executors; runs on the thread that closes the pool and may block
 */
public record PoolRuntime(
        PoolThread thread,
        RandomGenerator random,
        SerfMetrics metrics,
        Executor disk,
        Executor background,
        Runnable onClose) {}
