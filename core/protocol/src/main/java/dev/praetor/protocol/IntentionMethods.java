package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.INTENTION;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;

import dev.praetor.model.intention.IndexedIntentionMatches;
import dev.praetor.model.intention.IndexedIntentionMatchesCodec;
import dev.praetor.model.intention.IndexedIntentions;
import dev.praetor.model.intention.IndexedIntentionsCodec;
import dev.praetor.model.intention.IntentionListRequest;
import dev.praetor.model.intention.IntentionListRequestCodec;
import dev.praetor.model.intention.IntentionQueryCheckResponse;
import dev.praetor.model.intention.IntentionQueryCheckResponseCodec;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.intention.IntentionQueryRequestCodec;
import dev.praetor.model.intention.IntentionRequest;
import dev.praetor.model.intention.IntentionRequestCodec;
import dev.praetor.model.wire.Codecs;

/** The intention RPC methods (wire-rpc.md section 5). */
public final class IntentionMethods {

    /** Writes or deletes an intention, always in the primary datacenter. Returns its ID if it has one. */
    public static final Method<IntentionRequest, String> APPLY = new Method<>(
            "Intention.Apply",
            PermissionRules.of(check(INTENTION, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("intention.apply"),
            Routing.<IntentionRequest>write().onlyInPrimary((_, _, _) -> true, IntentionMethods::withDatacenter),
            IntentionRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Reads an intention. */
    public static final Method<IntentionQueryRequest, IndexedIntentions> GET = new Method<>(
            "Intention.Get",
            PermissionRules.of(check(INTENTION, READ)),
            RateClass.READ,
            Routing.read(),
            IntentionQueryRequestCodec.INSTANCE,
            IndexedIntentionsCodec.INSTANCE);

    /** Lists all intentions. */
    public static final Method<IntentionListRequest, IndexedIntentions> LIST = new Method<>(
            "Intention.List",
            PermissionRules.of(filter(INTENTION)),
            RateClass.READ,
            Routing.read(),
            IntentionListRequestCodec.INSTANCE,
            IndexedIntentionsCodec.INSTANCE);

    /** Lists the intentions that match the given services. */
    public static final Method<IntentionQueryRequest, IndexedIntentionMatches> MATCH = new Method<>(
            "Intention.Match",
            PermissionRules.of(check(INTENTION, READ)),
            RateClass.READ,
            Routing.read(),
            IntentionQueryRequestCodec.INSTANCE,
            IndexedIntentionMatchesCodec.INSTANCE);

    /** Checks whether one service may connect to another. */
    public static final Method<IntentionQueryRequest, IntentionQueryCheckResponse> CHECK = new Method<>(
            "Intention.Check",
            PermissionRules.of(check(SERVICE, READ)),
            RateClass.READ,
            Routing.read(),
            IntentionQueryRequestCodec.INSTANCE,
            IntentionQueryCheckResponseCodec.INSTANCE);

    private IntentionMethods() {}

    private static IntentionRequest withDatacenter(IntentionRequest request, String datacenter) {
        return new IntentionRequest(datacenter, request.op(), request.intention(), request.writeRequest());
    }
}
