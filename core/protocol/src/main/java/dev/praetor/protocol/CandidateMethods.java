package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.KEY;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;

import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateCodec;
import dev.praetor.model.candidate.CandidateListRequest;
import dev.praetor.model.candidate.CandidateListRequestCodec;
import dev.praetor.model.candidate.CandidateSync;
import dev.praetor.model.candidate.CandidateSyncCodec;
import dev.praetor.model.candidate.CandidateUpdate;
import dev.praetor.model.candidate.CandidateUpdateCodec;
import dev.praetor.model.candidate.IndexedCandidates;
import dev.praetor.model.candidate.IndexedCandidatesCodec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods that try a sync on a few instances before it is stored. */
public final class CandidateMethods {

    /** Validates a sync, and offers it to its canaries. */
    public static final Method<CandidateSync, Candidate> START = new Method<>(
            "Candidate.Start",
            PermissionRules.of(check(KEY, WRITE), check(SERVICE, READ)),
            RateClass.WRITE,
            Routing.<CandidateSync>write().harmlessToRepeat(),
            CandidateSyncCodec.INSTANCE,
            CandidateCodec.INSTANCE);

    /** Renews or cancels a candidate. */
    public static final Method<CandidateUpdate, Candidate> UPDATE = new Method<>(
            "Candidate.Update",
            PermissionRules.of(check(KEY, WRITE)),
            RateClass.WRITE,
            Routing.<CandidateUpdate>write().harmlessToRepeat(),
            CandidateUpdateCodec.INSTANCE,
            CandidateCodec.INSTANCE);

    /** Like {@link KvMethods#SYNC}, but only while the candidate is active and has the same changes. */
    public static final Method<CandidateSync, Boolean> STORE = new Method<>(
            "Candidate.Store",
            PermissionRules.of(check(KEY, WRITE)),
            RateClass.WRITE,
            Routing.ticketedWrite(),
            CandidateSyncCodec.INSTANCE,
            Codecs.BOOL);

    /** Lists candidates, without their values. */
    public static final Method<CandidateListRequest, IndexedCandidates> LIST = new Method<>(
            "Candidate.List",
            PermissionRules.of(filter(KEY), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            CandidateListRequestCodec.INSTANCE,
            IndexedCandidatesCodec.INSTANCE);

    private CandidateMethods() {}
}
