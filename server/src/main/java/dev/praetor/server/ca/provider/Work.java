package dev.praetor.server.ca.provider;

import dev.praetor.base.pki.PkiException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.protocol.RpcException;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Runs cryptography and I/O off the calling thread. */
public final class Work {

    private Work() {}

    /** Runs a task. An unusable key or certificate fails the reply with an {@link RpcException}. */
    public static <T> Reply<T> on(Executor executor, Callable<T> task) {
        PendingReply<T> reply = new PendingReply<>();
        try {
            executor.execute(() -> reply.complete(outcome(task)));
        } catch (RejectedExecutionException overloaded) {
            reply.fail(new RpcException(CaErrors.RATE_LIMITED));
        }
        return reply;
    }

    private static <T> Outcome<T> outcome(Callable<T> task) {
        try {
            return new Outcome.Success<>(task.call());
        } catch (PkiException | IOException failure) {
            return new Outcome.Failure<>(new RpcException(String.valueOf(failure.getMessage())));
        } catch (NoClassDefFoundError missing) {
            return new Outcome.Failure<>(new RpcException(
                    "this build of the server cannot run the mesh CA; it lacks " + missing.getMessage()));
        } catch (Exception failure) {
            return new Outcome.Failure<>(failure);
        }
    }

    /** Adds a prefix to the message if the reply fails with an {@link RpcException}. */
    public static <T> Reply<T> prefixed(String prefix, Reply<T> reply) {
        return reply.otherwise(cause ->
                Reply.failed(cause instanceof RpcException ? new RpcException(prefix + cause.getMessage()) : cause));
    }
}
