package dev.praetor.mesh.leaf;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of one leaf certificate, for metrics.
 *
 * @param watched whether it has readers, without which it is not renewed
 * @param timeLeft until it expires; null if there is none yet, or if it is unwatched and past its time for renewal
 * @param failing whether it is watched and the last request for it failed
 * @param rateLimited how many requests in a row a rate limit has rejected; 0 unless it is failing
 */
record LeafStatus(LeafKey key, boolean watched, @Nullable Duration timeLeft, boolean failing, int rateLimited) {}
