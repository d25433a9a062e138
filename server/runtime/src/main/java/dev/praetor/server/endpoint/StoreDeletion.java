package dev.praetor.server.endpoint;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.kv.DirEntry;

/** Prepares for the deletion of the whole KV store. Thread-safe. */
@FunctionalInterface
public interface StoreDeletion {

    /** Completes once the deletion may be proposed. Call it only for a permitted request. */
    Reply<Void> prepare();

    static boolean isRequested(String verb, DirEntry entry) {
        return verb.equals("delete-tree") && entry.key().isEmpty();
    }
}
