package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.KEY;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.requireOnKey;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.kv.ExpiringKeyRequest;
import dev.praetor.model.kv.ExpiringKeyRequestCodec;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.IndexedDirEntriesCodec;
import dev.praetor.model.kv.IndexedKeyList;
import dev.praetor.model.kv.IndexedKeyListCodec;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.model.kv.KeyPage;
import dev.praetor.model.kv.KeyPageCodec;
import dev.praetor.model.kv.KeyPageRequest;
import dev.praetor.model.kv.KeyPageRequestCodec;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.kv.SyncRequestCodec;
import dev.praetor.model.request.KeyListRequest;
import dev.praetor.model.request.KeyListRequestCodec;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.KeyRequestCodec;
import dev.praetor.model.wire.Codecs;

/** The {@code KVS.*} RPC methods (wire-rpc.md section 5). */
public final class KvMethods {

    /**
     * Writes a key. Returns whether a cas, delete-cas, lock or unlock succeeded; a plain set or delete returns false.
     */
    public static final Method<KVSRequest, Boolean> APPLY = new Method<>(
            "KVS.Apply",
            PermissionRules.of(check(KEY, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("kvs.apply"),
            Routing.ticketedWrite(),
            KVSRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Reads one key. Returns no entries if it does not exist. */
    public static final Method<KeyRequest, IndexedDirEntries> GET = new Method<>(
            "KVS.Get",
            PermissionRules.of(requireOnKey(READ, KeyRequest::key)),
            RateClass.READ,
            Routing.read(),
            KeyRequestCodec.INSTANCE,
            IndexedDirEntriesCodec.INSTANCE);

    /** Lists all entries under a prefix. */
    public static final Method<KeyRequest, IndexedDirEntries> LIST = new Method<>(
            "KVS.List",
            PermissionRules.of(check(KEY, Access.LIST), filter(KEY)),
            RateClass.READ,
            Routing.read(),
            KeyRequestCodec.INSTANCE,
            IndexedDirEntriesCodec.INSTANCE);

    /** Lists key names, grouped by a separator. */
    public static final Method<KeyListRequest, IndexedKeyList> LIST_KEYS = new Method<>(
            "KVS.ListKeys",
            PermissionRules.of(check(KEY, Access.LIST), filter(KEY)),
            RateClass.READ,
            Routing.read(),
            KeyListRequestCodec.INSTANCE,
            IndexedKeyListCodec.INSTANCE);

    /** Writes a key with a TTL. Returns false if a check-and-set failed, otherwise true. */
    public static final Method<ExpiringKeyRequest, Boolean> SET_EXPIRING = new Method<>(
            "Praetor.SetExpiringKey",
            PermissionRules.of(requireOnKey(WRITE, request -> request.dirEnt().key())),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("kvs.apply"),
            Routing.ticketedWrite(),
            ExpiringKeyRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Writes and deletes keys under a prefix in one command. Returns whether anything changed. */
    public static final Method<SyncRequest, Boolean> SYNC = new Method<>(
            "Praetor.SyncKeys",
            PermissionRules.of(check(KEY, WRITE)),
            RateClass.WRITE,
            Routing.ticketedWrite(),
            SyncRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Fails as {@link #SYNC} would, but writes nothing. Returns whether anything would change. */
    public static final Method<SyncRequest, Boolean> CHECK_SYNC = new Method<>(
            "Praetor.CheckSync",
            PermissionRules.of(check(KEY, READ)),
            RateClass.WRITE,
            Routing.<SyncRequest>write().harmlessToRepeat(),
            SyncRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Lists one page of the entries or key names under a prefix, or counts them. */
    public static final Method<KeyPageRequest, KeyPage> PAGE = new Method<>(
            "Praetor.KeyPage",
            PermissionRules.of(check(KEY, Access.LIST), filter(KEY)),
            RateClass.READ,
            Routing.read(),
            KeyPageRequestCodec.INSTANCE,
            KeyPageCodec.INSTANCE);

    private KvMethods() {}
}
