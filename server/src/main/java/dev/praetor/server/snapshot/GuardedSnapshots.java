package dev.praetor.server.snapshot;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import java.io.IOException;
import java.io.InputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requires {@code acl:write} to save or restore a snapshot, because a snapshot contains every token. */
public record GuardedSnapshots(SnapshotService service, TokenResolver tokens) implements SnapshotService {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.snapshot");

    @Override
    public Reply<SavedSnapshot> save(SnapshotRequest request) {
        try {
            authorize(request);
        } catch (RpcException rejected) {
            return Reply.failed(rejected);
        }
        return service.save(request);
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
        tokens.of(request.token()).require(Resource.ACL, Access.WRITE);
    }

    private static void close(InputStream archive) {
        try {
            archive.close();
        } catch (IOException cause) {
            LOG.debug("failed to close a rejected snapshot upload: {}", cause.getMessage());
        }
    }
}
