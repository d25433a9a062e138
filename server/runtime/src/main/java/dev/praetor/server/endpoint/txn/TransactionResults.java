package dev.praetor.server.endpoint.txn;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.AllowedNames;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnResult;
import dev.praetor.model.txn.TxnResultCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.kv.KeyRange;
import dev.praetor.state.txn.TxnResults;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the results of a transaction that a token may read, up to a size limit. Used once, by one thread. */
final class TransactionResults {

    private static final long MEBIBYTE = 1 << 20;

    /** The most JSON that a response may take. Encoding needs about three times as much heap. */
    private static final long MAX_BYTES = HeapShare.TRANSACTION_RESULTS.bytes() / MEBIBYTE * MEBIBYTE;

    /** The JSON of a KV result without its key, value and session. */
    private static final long ENTRY_BYTES = 120;

    private static final int ESCAPE_BYTES = 6;

    private final Permissions permissions;
    private final List<TxnResult> visible = new ArrayList<>();
    private @Nullable AllowedNames readableKeys;
    private long bytes;
    private boolean filtered;

    /**
     * A response as a token sees it.
     *
     * @param filtered whether ACLs removed any result
     */
    record Visible(TxnResponse response, boolean filtered) {}

    private TransactionResults(Permissions permissions) {
        this.permissions = permissions;
    }

    /**
     * Removes the results that a token may not read. Hidden results do not count toward the limit.
     *
     * @param response as the state machine returns it
     * @throws RpcException if the remaining results exceed the limit
     */
    static Visible visible(TxnResponse response, Permissions permissions) {
        if (!(response.results() instanceof TxnResults results)) {
            return new Visible(new TxnResponse(null, response.errors()), false);
        }
        TransactionResults collector = new TransactionResults(permissions);
        results.visit(collector::offer, collector::offer);
        return new Visible(new TxnResponse(collector.visible, null), collector.filtered);
    }

    private void offer(TxnResult result) {
        if (canRead(permissions, result)) {
            add(result);
        } else {
            filtered = true;
        }
    }

    private void offer(KeyRange keys) {
        if (readableKeys == null) {
            readableKeys = permissions.authorizer().allowedNames(Resource.KEY, Access.READ);
        }
        filtered |= keys.forEach(readableKeys, entry -> add(new TxnResult(entry, null, null, null)));
    }

    private void add(TxnResult result) {
        bytes += result.kv() == null ? JsonWriter.encode(result, TxnResultCodec.INSTANCE).length : size(result.kv());
        if (bytes > MAX_BYTES) {
            throw new RpcException("Transaction results exceed the limit of " + MAX_BYTES / MEBIBYTE
                    + " MiB: read fewer keys in one transaction");
        }
        visible.add(result);
    }

    /** Estimates the size of a KV result as JSON without encoding its value. */
    private static long size(DirEntry entry) {
        long size = ENTRY_BYTES + entry.session().length();
        for (byte character : entry.key().array()) {
            boolean unescaped = character >= ' ' && "\"\\<>&".indexOf(character) < 0;
            size += unescaped ? 1 : ESCAPE_BYTES;
        }
        return entry.value() == null ? size : size + (entry.value().length() + 2L) / 3 * 4;
    }

    private static boolean canRead(Permissions permissions, TxnResult result) {
        if (result.kv() != null) {
            return permissions
                    .authorizer()
                    .allows(Resource.KEY, Access.READ, result.kv().key().array());
        }
        if (result.node() != null) {
            return permissions.allows(Resource.NODE, Access.READ, result.node().node());
        }
        if (result.service() != null) {
            return permissions.allows(
                    Resource.SERVICE, Access.READ, result.service().service());
        }
        if (result.check() != null) {
            String service = result.check().serviceName();
            return service.isEmpty()
                    ? permissions.allows(
                            Resource.NODE, Access.READ, result.check().node())
                    : permissions.allows(Resource.SERVICE, Access.READ, service);
        }
        return true;
    }
}
