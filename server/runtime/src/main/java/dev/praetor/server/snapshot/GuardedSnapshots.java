package dev.praetor.server.snapshot;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requires {@code acl:write} to save or restore a snapshot, because a snapshot contains every token. */
public record GuardedSnapshots(SnapshotService service, TokenResolver tokens, Function<String, Permissions> permissions)
        implements SnapshotService {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.snapshot");

    @Override
    public Reply<SavedSnapshot> save(SnapshotRequest request) {
        // A follower serves a stale save, and may lack a new token.
        Reply<?> pending = tokens.resolveAsync(request.token());
        return (pending == null ? Reply.done() : pending).then(_ -> {
            authorize(request);
            return service.save(request);
        });
    }

    @Override
    public Reply<Restored> restore(SnapshotRequest request, InputStream archive) {
        try {
            authorize(request);
        } catch (RpcException rejected) {
            close(archive);
            return Reply.failed(rejected);
        }
        return service.restore(request, archive);
    }

    private void authorize(SnapshotRequest request) {
        permissions.apply(request.token()).require(Resource.ACL, Access.WRITE);
    }

    private static void close(InputStream archive) {
        try {
            archive.close();
        } catch (IOException cause) {
            LOG.debug("failed to close a rejected snapshot upload: {}", cause.getMessage());
        }
    }
}
