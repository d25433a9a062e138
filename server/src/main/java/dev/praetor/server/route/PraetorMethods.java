package dev.praetor.server.route;

import dev.praetor.model.explain.ExplainAccessRequest;
import dev.praetor.model.explain.ExplainAccessRequestCodec;
import dev.praetor.model.explain.ExplainHealthRequest;
import dev.praetor.model.explain.ExplainHealthRequestCodec;
import dev.praetor.model.explain.ExplainListingRequest;
import dev.praetor.model.explain.ExplainListingRequestCodec;
import dev.praetor.model.explain.ExplainedAccess;
import dev.praetor.model.explain.ExplainedAccessCodec;
import dev.praetor.model.explain.IndexedHealthExplanation;
import dev.praetor.model.explain.IndexedHealthExplanationCodec;
import dev.praetor.model.explain.IndexedListingExplanation;
import dev.praetor.model.explain.IndexedListingExplanationCodec;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.search.IndexedSearchAnswer;
import dev.praetor.model.search.IndexedSearchAnswerCodec;
import dev.praetor.model.search.SearchRequest;
import dev.praetor.model.search.SearchRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/**
 * The RPC methods that Consul does not have. Consul servers reject them because they have no {@code Praetor} service.
 */
public final class PraetorMethods {

    /** Searches keys, values and names for a string. */
    public static final Method<SearchRequest, IndexedSearchAnswer> SEARCH = new Method<>(
            "Praetor.Search",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            SearchRequestCodec.INSTANCE,
            IndexedSearchAnswerCodec.INSTANCE);

    /** Explains why a service or node is not passing. */
    public static final Method<ExplainHealthRequest, IndexedHealthExplanation> EXPLAIN_HEALTH = new Method<>(
            "Praetor.ExplainHealth",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            ExplainHealthRequestCodec.INSTANCE,
            IndexedHealthExplanationCodec.INSTANCE);

    /** Explains why a token is allowed or denied access. */
    public static final Method<ExplainAccessRequest, List<ExplainedAccess>> EXPLAIN_ACCESS = new Method<>(
            "Praetor.ExplainAccess",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            ExplainAccessRequestCodec.INSTANCE,
            Codecs.list(ExplainedAccessCodec.INSTANCE));

    /** Explains why a node or instance is listed. */
    public static final Method<ExplainListingRequest, IndexedListingExplanation> EXPLAIN_LISTING = new Method<>(
            "Praetor.ExplainListing",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            ExplainListingRequestCodec.INSTANCE,
            IndexedListingExplanationCodec.INSTANCE);

    static final List<Method<?, ?>> ALL = List.of(SEARCH, EXPLAIN_HEALTH, EXPLAIN_ACCESS, EXPLAIN_LISTING);

    private PraetorMethods() {}
}
