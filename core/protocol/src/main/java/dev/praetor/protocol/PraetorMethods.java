package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Resource.ACL;
import static dev.praetor.model.acl.rule.Resource.KEY;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.model.acl.rule.Resource.SESSION;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.require;
import static dev.praetor.protocol.PermissionRule.requireIf;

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
import dev.praetor.model.search.IndexedSearchResult;
import dev.praetor.model.search.IndexedSearchResultCodec;
import dev.praetor.model.search.SearchRequest;
import dev.praetor.model.search.SearchRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/**
 * The RPC methods that Consul does not have. Consul servers reject them because they have no {@code Praetor} service.
 */
public final class PraetorMethods {

    /** Searches keys, values and names for a string. */
    public static final Method<SearchRequest, IndexedSearchResult> SEARCH = new Method<>(
            "Praetor.Search",
            PermissionRules.of(filter(KEY), filter(NODE), filter(SERVICE), filter(SESSION)),
            RateClass.READ,
            Routing.read(),
            SearchRequestCodec.INSTANCE,
            IndexedSearchResultCodec.INSTANCE);

    /** Explains why a service or node is not passing. */
    public static final Method<ExplainHealthRequest, IndexedHealthExplanation> EXPLAIN_HEALTH = new Method<>(
            "Praetor.ExplainHealth",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            ExplainHealthRequestCodec.INSTANCE,
            IndexedHealthExplanationCodec.INSTANCE);

    /** Explains why a token is allowed or denied access. */
    public static final Method<ExplainAccessRequest, List<ExplainedAccess>> EXPLAIN_ACCESS = new Method<>(
            "Praetor.ExplainAccess",
            PermissionRules.of(requireIf(request -> !request.accessorId().isEmpty(), ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ExplainAccessRequestCodec.INSTANCE,
            Codecs.list(ExplainedAccessCodec.INSTANCE));

    /** Explains why a node or instance is listed. */
    public static final Method<ExplainListingRequest, IndexedListingExplanation> EXPLAIN_LISTING = new Method<>(
            "Praetor.ExplainListing",
            PermissionRules.of(require(NODE, READ, ExplainListingRequest::node), check(SERVICE, READ)),
            RateClass.READ,
            Routing.read(),
            ExplainListingRequestCodec.INSTANCE,
            IndexedListingExplanationCodec.INSTANCE);

    private PraetorMethods() {}
}
