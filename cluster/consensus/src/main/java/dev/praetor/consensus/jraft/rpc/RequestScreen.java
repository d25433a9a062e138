package dev.praetor.consensus.jraft.rpc;

import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/** Examines a request before JRaft sees it, and so before it can change this member's term. Must not block. */
public interface RequestScreen {
    /** Returns the reason for rejecting a request, or null to let it pass. */
    @Nullable
    String rejection(String from, Message request);

    /** Returns a screen that gives the requests that pass this one to another. */
    default RequestScreen andThen(RequestScreen next) {
        return (from, request) -> {
            String reason = rejection(from, request);
            return reason == null ? next.rejection(from, request) : reason;
        };
    }
}
