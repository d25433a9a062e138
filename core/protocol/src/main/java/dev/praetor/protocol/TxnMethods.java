package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Resource.KEY;
import static dev.praetor.model.acl.rule.Resource.MESH;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.model.acl.rule.Resource.SESSION;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.txn.TxnReadRequest;
import dev.praetor.model.txn.TxnReadRequestCodec;
import dev.praetor.model.txn.TxnReadResponse;
import dev.praetor.model.txn.TxnReadResponseCodec;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnRequestCodec;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnResponseCodec;

/** The {@code Txn.*} RPC methods (wire-rpc.md section 5). */
public final class TxnMethods {

    /** Runs a transaction that may write. */
    public static final Method<TxnRequest, TxnResponse> APPLY = new Method<>(
            "Txn.Apply",
            PermissionRules.of(
                    check(KEY, Access.READ),
                    check(KEY, Access.WRITE),
                    check(NODE, Access.WRITE),
                    check(SERVICE, Access.WRITE),
                    check(SESSION, Access.WRITE),
                    check(MESH, Access.WRITE),
                    filter(KEY),
                    filter(NODE),
                    filter(SERVICE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("txn.apply"),
            Routing.ticketedWrite(),
            TxnRequestCodec.INSTANCE,
            TxnResponseCodec.INSTANCE);

    /** Runs a read-only transaction. */
    public static final Method<TxnReadRequest, TxnReadResponse> READ = new Method<>(
            "Txn.Read",
            PermissionRules.of(check(KEY, Access.READ), filter(KEY), filter(NODE), filter(SERVICE)),
            RateClass.READ,
            MethodMetrics.NONE.withTimer("txn.read"),
            Routing.read(),
            TxnReadRequestCodec.INSTANCE,
            TxnReadResponseCodec.INSTANCE);

    private TxnMethods() {}
}
