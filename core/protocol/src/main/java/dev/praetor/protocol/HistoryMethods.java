package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.ACL;
import static dev.praetor.model.acl.rule.Resource.INTENTION;
import static dev.praetor.model.acl.rule.Resource.KEY;
import static dev.praetor.model.acl.rule.Resource.MESH;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.OPERATOR;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.follow.FollowRequest;
import dev.praetor.model.follow.FollowRequestCodec;
import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.follow.FollowResponseCodec;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.history.EraseRequestCodec;
import dev.praetor.model.history.HistoryRequest;
import dev.praetor.model.history.HistoryRequestCodec;
import dev.praetor.model.history.IndexedHistory;
import dev.praetor.model.history.IndexedHistoryCodec;
import dev.praetor.model.history.JournalCopy;
import dev.praetor.model.history.JournalCopyCodec;
import dev.praetor.model.history.JournalCopyRequest;
import dev.praetor.model.history.JournalCopyRequestCodec;
import dev.praetor.model.history.RollbackRequest;
import dev.praetor.model.history.RollbackRequestCodec;
import dev.praetor.model.history.RollbackResponse;
import dev.praetor.model.history.RollbackResponseCodec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods of the history journal.  */
public final class HistoryMethods {

    /** Lists history records. */
    public static final Method<HistoryRequest, IndexedHistory> LIST = new Method<>(
            "Praetor.History",
            PermissionRules.of(
                    filter(KEY),
                    filter(NODE),
                    filter(SERVICE),
                    filter(INTENTION),
                    filter(MESH),
                    filter(ACL),
                    filter(OPERATOR)),
            RateClass.READ,
            Routing.read(),
            HistoryRequestCodec.INSTANCE,
            IndexedHistoryCodec.INSTANCE);

    /** Reads the rows of an event stream, now or at the index that a client resumes from. */
    public static final Method<FollowRequest, FollowResponse> FOLLOW = new Method<>(
            "Praetor.Follow",
            PermissionRules.of(
                    check(KEY, Access.READ), check(KEY, Access.LIST), filter(KEY), filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            FollowRequestCodec.INSTANCE,
            FollowResponseCodec.INSTANCE);

    /** Restores keys or a config entry to their content at a point. */
    public static final Method<RollbackRequest, RollbackResponse> ROLLBACK = new Method<>(
            "Praetor.Rollback",
            PermissionRules.of(check(KEY, WRITE), check(SERVICE, WRITE), check(INTENTION, WRITE), check(MESH, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            RollbackRequestCodec.INSTANCE,
            RollbackResponseCodec.INSTANCE);

    /** Erases the past values of keys on all servers. Returns the index of the command. */
    public static final Method<EraseRequest, Long> ERASE = new Method<>(
            "Praetor.EraseHistory",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            EraseRequestCodec.INSTANCE,
            Codecs.UINT64);

    /** Like {@link #ERASE}, for the other kinds. An earlier release would ignore the kind, and erase keys. */
    public static final Method<EraseRequest, Long> ERASE_OBJECTS = new Method<>(
            "Praetor.EraseObjectHistory",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            EraseRequestCodec.INSTANCE,
            Codecs.UINT64);

    /**
     * Returns unfiltered records to another server. It takes no token: the receiver calls {@link #CONFIRM_COPY} on the
     * Raft peer that the request names, and responds only if that peer sent the request.
     */
    public static final Method<JournalCopyRequest, JournalCopy> COPY = new Method<>(
            "Praetor.CopyJournal",
            PermissionRules.none(),
            RateClass.EXEMPT,
            Routing.open(_ -> ""),
            JournalCopyRequestCodec.INSTANCE,
            JournalCopyCodec.INSTANCE);

    /** Returns whether the receiving server is waiting for the response to exactly this request. */
    public static final Method<JournalCopyRequest, Boolean> CONFIRM_COPY = new Method<>(
            "Praetor.ConfirmJournalCopy",
            PermissionRules.none(),
            RateClass.EXEMPT,
            Routing.open(_ -> ""),
            JournalCopyRequestCodec.INSTANCE,
            Codecs.BOOL);

    private HistoryMethods() {}
}
