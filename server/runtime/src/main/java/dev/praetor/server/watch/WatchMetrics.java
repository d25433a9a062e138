package dev.praetor.server.watch;

/**
 * Point-in-time metrics of the watch engine.
 *
 * @param subscriptions queries being kept up to date
 * @param views their views for different permissions and filters
 * @param waiters parked blocking queries
 * @param idleViews views cached only for non-blocking reads
 * @param encodedBytes the size of the cached encodings
 * @param evaluations queries evaluated since startup
 */
public record WatchMetrics(
        int subscriptions, int views, int waiters, int idleViews, long encodedBytes, long evaluations) {}
