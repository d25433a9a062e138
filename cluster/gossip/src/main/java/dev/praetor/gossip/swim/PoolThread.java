package dev.praetor.gossip.swim;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import java.util.concurrent.Executor;

/**
 * The thread that owns all state of one pool, including memberlist, serf and the layers above them. It runs tasks one
 * at a time in submission order. Timers also run on it, so a timer canceled on this thread never fires. Tasks must not
 * block. {@link #execute}, {@link #schedule} and the clock are thread-safe.
 *
 * <p>{@link SingleThread} is the production implementation; the tests' {@code SimulatedHost} runs in virtual time.
 */
public interface PoolThread extends Executor, Timers, Clock {}
