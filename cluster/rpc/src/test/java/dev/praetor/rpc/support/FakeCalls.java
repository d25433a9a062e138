package dev.praetor.rpc.support;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A call handler with a configurable result per method. Records calls and counts cancellations. */
public final class FakeCalls implements CallHandler {

    /** A received call. */
    public record ReceivedCall(String method, byte[] body, CallOrigin origin) {}

    public final List<ReceivedCall> seen = new CopyOnWriteArrayList<>();
    public final AtomicInteger cancelled = new AtomicInteger();
    /** The pending calls, in arrival order. */
    public final List<PendingReply<byte[]>> waiting = new CopyOnWriteArrayList<>();

    private final Map<String, CallHandler> methods = new ConcurrentHashMap<>();

    /** Registers {@code Test.Echo}, which returns its argument, and {@code Test.Wait}, which stays pending. */
    public FakeCalls() {
        on("Test.Echo", (method, body, origin) -> Reply.of(body));
        on("Test.Wait", (method, body, origin) -> pendingReply());
    }

    public FakeCalls on(String method, CallHandler handler) {
        methods.put(method, handler);
        return this;
    }

    private Reply<byte[]> pendingReply() {
        PendingReply<byte[]> reply = new PendingReply<>(cancelled::incrementAndGet);
        waiting.add(reply);
        return reply;
    }

    @Override
    public Reply<byte[]> call(String method, byte[] body, CallOrigin origin) {
        seen.add(new ReceivedCall(method, body, origin));
        CallHandler handler = methods.get(method);
        if (handler == null) {
            return Reply.failed(new dev.praetor.rpc.RejectedCallException("rpc: can't find service " + method));
        }
        return handler.call(method, body, origin);
    }
}
