package dev.praetor.rpc.client;

import dev.praetor.rpc.call.MemoryBudget;
import java.time.Duration;

/**
 * The limits of a connection pool.
 *
 * @param maxReplyBytes the maximum size of a response in bytes, including its header
 * @param replies the budget for all partially received responses
 */
record Limits(int idleStreams, Duration idleTime, int maxReplyBytes, MemoryBudget replies) {}
