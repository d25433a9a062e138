package dev.praetor.rpc.select;

import dev.praetor.base.reply.Reply;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An RPC or a stream that has been sent to one server.
 *
 * @param reply that server's response
 * @param parked whether a long wait is normal, as for a blocking query
 * @param viaLeader whether a response shows that the server can reach its leader
 * @param repeat starts the call over, wherever calls go by then; {@code null} if it must not run twice
 */
public record SentCall<T>(
        Reply<T> reply,
        boolean parked,
        boolean viaLeader,
        @Nullable Supplier<Reply<T>> repeat) {}
