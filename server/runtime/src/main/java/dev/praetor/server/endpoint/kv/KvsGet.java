package dev.praetor.server.endpoint.kv;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.kv.Deadline;
import dev.praetor.state.kv.Deadlines;
import dev.praetor.state.kv.GetKey;
import dev.praetor.state.kv.WithOwnIndex;
import java.time.Instant;
import java.util.List;

/**
 * Reads one key. A miss returns no entries but still has an index.
 *
 * @param ownIndex whether to use {@link WithOwnIndex}
 */
public record KvsGet(Consensus consensus, Watches watches, boolean ownIndex)
        implements ServiceMethod<KeyRequest, IndexedDirEntries> {

    @Override
    public Reply<RpcResponse<IndexedDirEntries>> call(KeyRequest request, Permissions permissions) {
        GetKey query = new GetKey(request.key());
        Read<DirEntry, DirEntry, IndexedDirEntries> read = Read.row(
                ownIndex ? WithOwnIndex.ifSafe(query, consensus.snapshot(), request.options()) : query,
                (entry, meta) -> new IndexedDirEntries(entry == null ? null : List.of(entry), meta));
        Reply<RpcResponse<IndexedDirEntries>> reply = watches.read(read.authorizedFor(permissions), request.options());
        return request.options().at() == null ? reply.map(this::withDeadline) : reply;
    }

    /** The deadline is not part of the watched result, because a renewal must not wake watchers. */
    private RpcResponse<IndexedDirEntries> withDeadline(RpcResponse<IndexedDirEntries> response) {
        List<DirEntry> entries = response.value().entries();
        Deadline deadline = entries == null ? null : Deadlines.of(consensus.snapshot(), entries.getFirst());
        return deadline == null
                ? response
                : new RpcResponse<>(
                        new IndexedDirEntries(
                                entries, response.value().meta(), Instant.ofEpochMilli(deadline.millis()), ""),
                        response.encodings());
    }
}
