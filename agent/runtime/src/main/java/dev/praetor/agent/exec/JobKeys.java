package dev.praetor.agent.exec;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a job from the KV store and writes this node's results next to it. Methods block, and throw
 * {@link IOException} if the RPC fails. Thread-safe.
 *
 * @param token supplies the agent token
 */
record JobKeys(Router router, String datacenter, String node, Supplier<String> token, ExecEvent event) {

    /** Returns the job, or {@code null} if it no longer exists. */
    @Nullable
    Bytes readJob() throws IOException, InterruptedException {
        // Every node reads the job, so try any server before the leader.
        Bytes job = read(true);
        return job == null ? read(false) : job;
    }

    private @Nullable Bytes read(boolean stale) throws IOException, InterruptedException {
        QueryOptions options =
                new QueryOptionsBuilder().token(token.get()).allowStale(stale).build();
        List<DirEntry> entries = call(KvMethods.GET, new KeyRequest(datacenter, event.key("job"), options))
                .entries();
        return entries == null || entries.isEmpty() ? null : entries.getFirst().value();
    }

    /** Writes a result. It is locked by the job's session, so that it is deleted when the session ends. */
    void write(String name, byte[] value) throws IOException, InterruptedException {
        DirEntry entry = new DirEntryBuilder()
                .key(event.key(node + "/" + name))
                .value(value.length == 0 ? null : Bytes.wrap(value))
                .session(event.session())
                .build();
        if (!call(KvMethods.APPLY, new KVSRequest(datacenter, "lock", entry, new WriteRequest(token.get())))) {
            throw new IOException("failed to lock " + entry.key().utf8());
        }
    }

    private <Q, R> R call(Method<Q, R> method, Q request) throws IOException, InterruptedException {
        return router.call(method, request, Caller.SELF).await().value();
    }
}
