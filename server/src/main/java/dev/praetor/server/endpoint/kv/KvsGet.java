package dev.praetor.server.endpoint.kv;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.kv.GetKey;
import java.util.List;

/** Reads one key. A miss returns no entries but still has an index. */
public final class KvsGet implements ServiceMethod<KeyRequest, IndexedDirEntries> {

    private final Watches watches;

    public KvsGet(Watches watches) {
        this.watches = watches;
    }

    @Override
    public Reply<RpcResponse<IndexedDirEntries>> call(KeyRequest request, Permissions permissions) {
        Read<DirEntry, DirEntry, IndexedDirEntries> read = Read.row(
                new GetKey(request.key()),
                (entry, meta) -> new IndexedDirEntries(entry == null ? null : List.of(entry), meta));
        return watches.read(read.authorizedFor(permissions), request.options());
    }
}
