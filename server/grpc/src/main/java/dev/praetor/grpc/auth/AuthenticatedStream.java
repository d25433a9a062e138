package dev.praetor.grpc.auth;

import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.HeldPermissions;
import dev.praetor.server.route.StreamAdmission;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A response stream that needs any token except the anonymous one. It survives changes to the token's permissions and
 * ends when the token is deleted or expires. Confined to the connection's event loop.
 */
public final class AuthenticatedStream implements HeldPermissions.EndListener {

    private static final Status NO_TOKEN = new Status(
            Code.UNAUTHENTICATED,
            "An ACL token must be provided (via the `x-consul-token` metadata field) to call this endpoint");

    private final StreamAdmission admission;
    private final String token;
    private final Responder responder;
    private final Supplier<Runnable> feed;
    private final List<HeldPermissions> held = new ArrayList<>(1);
    private @Nullable Runnable stopFeed;
    private boolean closed;

    /**
     * Creates a stream.
     *
     * @param feed starts sending responses, and returns the action that stops it
     */
    public AuthenticatedStream(StreamAdmission admission, String token, Responder responder, Supplier<Runnable> feed) {
        this.admission = admission;
        this.token = token;
        this.responder = responder;
        this.feed = feed;
    }

    /** Resolves the token and starts or continues the stream. */
    public void authorize() {
        admission
                .admit("", token, this)
                .whenDone(outcome -> responder.loop().execute(() -> {
                    switch (outcome) {
                        case Outcome.Failure<HeldPermissions>(Throwable cause) -> responder.end(RpcStatuses.of(cause));
                        case Outcome.Success<HeldPermissions>(HeldPermissions granted) -> admitted(granted);
                    }
                }));
    }

    private void admitted(HeldPermissions granted) {
        held.add(granted);
        responder.onClosed(this::close);
        if (closed) {
            release();
            return;
        }
        if (isAnonymous(granted.permissions())) {
            responder.end(NO_TOKEN);
            return;
        }
        if (stopFeed == null) {
            stopFeed = feed.get();
        }
    }

    @SuppressWarnings("ReferenceEquality") // With ACLs disabled, all callers share one instance.
    private static boolean isAnonymous(Permissions permissions) {
        return permissions != Permissions.UNLIMITED && !permissions.hasToken();
    }

    private void release() {
        held.forEach(HeldPermissions::close);
        held.clear();
    }

    private void close() {
        closed = true;
        release();
        if (stopFeed != null) {
            stopFeed.run();
        }
    }

    @Override
    public void ended(@Nullable RpcException error) {
        if (error != null) {
            responder.end(RpcStatuses.of(error));
            return;
        }
        responder.loop().execute(() -> {
            release();
            if (!closed) {
                authorize();
            }
        });
    }
}
