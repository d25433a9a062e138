package dev.praetor.rpc.client;

import dev.praetor.base.memory.HeapPool;
import java.time.Duration;

/**
 * The limits of a connection pool.
 *
 * @param maxReplyBytes the maximum size of a response in bytes, including its header
 * @param replies the budget for all responses that are being received or processed
 */
record Limits(int idleStreams, Duration idleTime, int maxReplyBytes, HeapPool replies, LargeResponses large) {}
