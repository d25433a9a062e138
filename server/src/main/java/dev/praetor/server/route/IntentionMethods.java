package dev.praetor.server.route;

import dev.praetor.model.feature.Feature;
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
import java.util.List;

/** The intention RPC methods (wire-rpc.md section 5). */
public final class IntentionMethods {

    /** Writes or deletes an intention, always in the primary datacenter. Returns its ID if it has one. */
    public static final Method<IntentionRequest, String> APPLY = new Method<>(
            "Intention.Apply",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.<IntentionRequest>write().onlyInPrimary((_, _, _) -> true, IntentionMethods::moved),
            IntentionRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Reads an intention. */
    public static final Method<IntentionQueryRequest, IndexedIntentions> GET = new Method<>(
            "Intention.Get",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            IntentionQueryRequestCodec.INSTANCE,
            IndexedIntentionsCodec.INSTANCE);

    /** Lists all intentions. */
    public static final Method<IntentionListRequest, IndexedIntentions> LIST = new Method<>(
            "Intention.List",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            IntentionListRequestCodec.INSTANCE,
            IndexedIntentionsCodec.INSTANCE);

    /** Lists the intentions that match the given services. */
    public static final Method<IntentionQueryRequest, IndexedIntentionMatches> MATCH = new Method<>(
            "Intention.Match",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            IntentionQueryRequestCodec.INSTANCE,
            IndexedIntentionMatchesCodec.INSTANCE);

    /** Checks whether one service may connect to another. */
    public static final Method<IntentionQueryRequest, IntentionQueryCheckResponse> CHECK = new Method<>(
            "Intention.Check",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            IntentionQueryRequestCodec.INSTANCE,
            IntentionQueryCheckResponseCodec.INSTANCE);

    static final List<Method<?, ?>> ALL = List.of(APPLY, GET, LIST, MATCH, CHECK);

    private IntentionMethods() {}

    private static IntentionRequest moved(IntentionRequest request, String datacenter) {
        return new IntentionRequest(datacenter, request.op(), request.intention(), request.writeRequest());
    }
}
