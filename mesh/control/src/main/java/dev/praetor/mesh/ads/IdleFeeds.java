package dev.praetor.mesh.ads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;

/**
 * The feeds of this agent's proxies whose stream has ended. A feed keeps its graph's inputs alive, so a proxy that
 * restarts while the servers are down still gets its configuration. The new stream has its own feed, and finds those
 * inputs only if its token may share the graph. Holds one feed per registered proxy at most. Thread-safe.
 */
final class IdleFeeds {

    @GuardedBy("this")
    private final Map<String, ProxyFeed> feeds = new HashMap<>();

    @GuardedBy("this")
    private boolean closed;

    /** Replaces any earlier feed of the proxy. Returns false once the agent is stopping. */
    synchronized boolean add(String proxyId, ProxyFeed feed) {
        if (closed) {
            return false;
        }
        release(proxyId);
        feeds.put(proxyId, feed);
        return true;
    }

    /** Closes a proxy's idle feed, if it has one. */
    synchronized void release(String proxyId) {
        ProxyFeed feed = feeds.remove(proxyId);
        if (feed != null) {
            feed.closeLater();
        }
    }

    /** Forgets a feed that has closed itself. */
    synchronized void forget(String proxyId, ProxyFeed feed) {
        feeds.remove(proxyId, feed);
    }

    synchronized void close() {
        closed = true;
        feeds.values().forEach(ProxyFeed::closeLater);
        feeds.clear();
    }
}
