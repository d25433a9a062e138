package dev.praetor.server.ca.provider;

import dev.praetor.base.pki.PkiException;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.error.ErrorCode;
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
        try {
            return Reply.by(executor, () -> call(task));
        } catch (RejectedExecutionException overloaded) {
            return Reply.failed(new RpcException(ErrorCode.RATE_LIMITED, CaErrors.RATE_LIMITED));
        }
    }

    private static <T> T call(Callable<T> task) throws Exception {
        try {
            return task.call();
        } catch (PkiException | IOException failure) {
            throw new RpcException(String.valueOf(failure.getMessage()));
        } catch (NoClassDefFoundError missing) {
            throw new RpcException("this build of the server cannot run the mesh CA; it lacks " + missing.getMessage());
        }
    }

    /** Adds a prefix to the message if the reply fails with an {@link RpcException}. */
    public static <T> Reply<T> prefixed(String prefix, Reply<T> reply) {
        return reply.otherwise(
                cause -> Reply.failed(cause instanceof RpcException ? RpcException.prefixed(prefix, cause) : cause));
    }
}
