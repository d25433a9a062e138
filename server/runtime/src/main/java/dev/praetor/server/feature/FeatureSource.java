package dev.praetor.server.feature;

import dev.praetor.base.reply.Reply;
import java.util.Set;

/** Fetches the names of the features that another server supports. Thread-safe. */
@FunctionalInterface
public interface FeatureSource {

    /** The source of a standalone server. Every request fails. */
    FeatureSource NO_PEERS = _ -> Reply.failed(new IllegalStateException("a standalone server has no peers"));

    /** Sends a new request to the server with this node ID. The reply fails if there is no timely response. */
    Reply<Set<String>> fetch(String id);
}
