package dev.praetor.agent.http;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.filter.FilterException;
import dev.praetor.model.filter.Selectors;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySource;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.settings.QueryTimes;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parses the parameters common to most endpoints. Errors are reported in Consul's order (http-api.md section 1.2):
 * max_stale, stale with consistent, cached with consistent, Cache-Control, wait, index.
 */
public final class CommonParameters {
    private static final String NAMESPACES = " - Namespaces are a Consul Enterprise feature";
    private static final String PARTITIONS = " - Partitions are a Consul Enterprise feature";

    /** The maximum combined length of the path and filter of a cached request. */
    private static final int MAX_CACHED_LENGTH = 4096;

    private final Api api;

    public CommonParameters(Api api) {
        this.api = api;
    }

    /** Whether the client gets indented JSON. */
    public boolean pretty(Request request) {
        return api.settings().alwaysPretty() || request.parameters().has("pretty");
    }

    /** Returns the requested datacenter, or the agent's own by default. */
    public String datacenter(Request request) {
        String requested = request.parameters().text("datacenter");
        if (requested.isEmpty()) {
            requested = request.parameters().text("dc");
        }
        return requested.isEmpty() ? api.datacenter() : requested;
    }

    /** Returns the request's token: the first of the query parameter, header, bearer token and agent default. */
    public String token(Request request) {
        String token = suppliedToken(request.parameters(), request::header);
        return token.isEmpty() ? api.defaultToken().get() : token;
    }

    /** Returns the token in the query or else in the headers, or an empty string. */
    public static String suppliedToken(Parameters parameters, Function<String, @Nullable String> headers) {
        String token = parameters.text("token");
        return token.isEmpty() ? headerToken(headers) : token;
    }

    /** Returns the token in the request headers, or an empty string. */
    public static String headerToken(Request request) {
        return headerToken(request::header);
    }

    private static String headerToken(Function<String, @Nullable String> headers) {
        String token = orEmpty(headers.apply("X-Consul-Token"));
        return token.isEmpty() ? bearer(orEmpty(headers.apply("Authorization"))) : token;
    }

    private static String orEmpty(@Nullable String value) {
        return value == null ? "" : value;
    }

    private static String bearer(String authorization) {
        return authorization.regionMatches(true, 0, "Bearer ", 0, 7)
                ? authorization.substring(7).strip()
                : "";
    }

    public Caller caller(Request request) {
        InetAddress address = request.remoteAddress().getAddress();
        String source = address == null ? "" : address.getHostAddress();
        return new Caller(source, new WriteOrigin(source, api.nodeName()));
    }

    /**
     * Parses the query options.
     *
     * @throws HttpError 400 if a parameter is malformed or conflicts with another
     */
    public QueryOptions options(Request request) {
        Parameters parameters = request.parameters();
        if (parameters.isEmpty()
                && request.header("Cache-Control") == null
                && !usesDiscoveryMaxStale(request, api.settings())) {
            String token = token(request);
            return new QueryOptionsBuilder().token(token).build();
        }
        QueryOptionsBuilder options = readConsistency(request);
        readBlocking(parameters, options);
        return bounded(options.token(token(request))
                .filter(parameters.text("filter"))
                .at(PastReads.point(request))
                .minAppliedIndex(minIndex(parameters))
                .build());
    }

    /**
     * Fixes the wait time of a blocking query here, because servers may have different defaults and this agent must
     * know how long the RPC can take.
     */
    private QueryOptions bounded(QueryOptions options) {
        if (options.minQueryIndex() == 0 || options.useCache()) {
            return options;
        }
        return QueryOptionsBuilder.from(options)
                .maxQueryTime(queryTimes().of(options.maxQueryTime()))
                .build();
    }

    /** Returns the wait times of blocking queries. */
    public QueryTimes queryTimes() {
        return api.settings().queryTimes();
    }

    /**
     * Parses only the consistency mode and the cache options.
     *
     * @throws HttpError 400 if a parameter is malformed or conflicts with another
     */
    public QueryOptions consistency(Request request) {
        return readConsistency(request).build();
    }

    /**
     * Parses only the index and wait time, for endpoints that the agent serves locally.
     *
     * @throws HttpError 400 if either is malformed
     */
    public static QueryOptions blocking(Request request) {
        QueryOptionsBuilder options = new QueryOptionsBuilder();
        readBlocking(request.parameters(), options);
        return options.build();
    }

    private QueryOptionsBuilder readConsistency(Request request) {
        QueryOptionsBuilder options = new QueryOptionsBuilder();
        Parameters parameters = request.parameters();
        Duration maxStale = maxStale(request, api.settings());
        if (parameters.has("max_stale")) {
            options.maxStaleDuration(maxStale);
        }
        boolean stale = parameters.has("stale") || !parameters.text("max_stale").isEmpty() || maxStale.isPositive();
        boolean consistent = parameters.has("consistent");
        if (stale && consistent) {
            throw new HttpError(400, "Cannot specify ?stale with ?consistent, conflicting semantics.");
        }
        boolean cached = parameters.has("cached") && api.settings().useCache();
        if (cached && consistent) {
            throw new HttpError(400, "Cannot specify ?cached with ?consistent, conflicting semantics.");
        }
        readCacheControl(orEmpty(request.header("Cache-Control")), options);
        return options.allowStale(stale)
                .requireConsistent(consistent)
                .useCache(cached && isShort(request) && !parameters.has("min-index"));
    }

    /** Whether the request is short enough to cache. Each cache entry also holds its request. */
    private static boolean isShort(Request request) {
        return request.path().length() + request.parameters().text("filter").length() <= MAX_CACHED_LENGTH;
    }

    private static @Nullable MinIndex minIndex(Parameters parameters) {
        String text = parameters.first("min-index");
        if (text == null) {
            return null;
        }
        return new MinIndex(Unsigned64.parse(
                text, () -> new HttpError(400, "Invalid min-index " + GoQuote.quote(text) + ": must be an index")));
    }

    /**
     * Returns how old a stale result may be. There is no bound unless the duration is positive.
     *
     * @throws HttpError 400 if {@code max_stale} is malformed
     */
    static Duration maxStale(Request request, HttpSettings settings) {
        Parameters parameters = request.parameters();
        String text = parameters.text("max_stale");
        if (!text.isEmpty()) {
            return duration(text, "Invalid max_stale value \"" + text + "\"");
        }
        boolean hasMode = parameters.has("stale") || parameters.has("consistent") || parameters.has("leader");
        return !hasMode && usesDiscoveryMaxStale(request, settings) ? settings.discoveryMaxStale() : Duration.ZERO;
    }

    private static boolean usesDiscoveryMaxStale(Request request, HttpSettings settings) {
        return settings.discoveryMaxStale().isPositive()
                && request.method().equals("GET")
                && (request.path().startsWith("/v1/catalog") || request.path().startsWith("/v1/health"));
    }

    private static void readCacheControl(String header, QueryOptionsBuilder options) {
        for (String part : header.split(",", -1)) {
            String directive = part.strip();
            if (directive.equals("must-revalidate")) {
                options.mustRevalidate(true);
            } else if (directive.startsWith("max-age=")) {
                Duration age = seconds(directive.substring("max-age=".length()));
                if (age.isZero()) {
                    options.mustRevalidate(true);
                }
                if (!age.isNegative()) {
                    options.maxAge(age);
                }
            } else if (directive.startsWith("stale-if-error=")) {
                Duration age = seconds(directive.substring("stale-if-error=".length()));
                if (!age.isNegative()) {
                    options.staleIfError(age);
                }
            }
        }
    }

    private static Duration seconds(String text) {
        try {
            return Duration.ofSeconds(Long.parseLong(text));
        } catch (NumberFormatException notANumber) {
            throw new HttpError(400, "Invalid Cache-Control header.");
        }
    }

    private static void readBlocking(Parameters parameters, QueryOptionsBuilder options) {
        String wait = parameters.text("wait");
        if (!wait.isEmpty()) {
            options.maxQueryTime(duration(wait, "Invalid wait time"));
        }
        String index = parameters.text("index");
        if (!index.isEmpty()) {
            options.minQueryIndex(Unsigned64.parse(index, () -> new HttpError(400, "Invalid index")));
        }
    }

    private static Duration duration(String text, String error) {
        try {
            return GoDuration.parse(text);
        } catch (GoParseException malformed) {
            throw new HttpError(400, error);
        }
    }

    /** Rejects namespaces and partitions, which are Consul Enterprise features. */
    public void rejectEnterprise(Request request) {
        reject(request, "X-Consul-Namespace", "ns", NAMESPACES);
        rejectPartition(request);
    }

    /** Rejects partitions, for endpoints that ignore namespaces. */
    public void rejectPartition(Request request) {
        reject(request, "X-Consul-Partition", "partition", PARTITIONS);
    }

    private static void reject(Request request, String header, String parameter, String feature) {
        if (!orEmpty(request.header(header)).isEmpty()) {
            throw new HttpError(400, "Invalid header: \"" + header + "\"" + feature);
        }
        if (!request.parameters().text(parameter).isEmpty()) {
            throw new HttpError(400, "Invalid query parameter: \"" + parameter + "\"" + feature);
        }
    }

    /** Returns the origin for sorting by round-trip time, from the {@code near} parameter. */
    public QuerySource source(Request request) {
        String near = request.parameters().text("near");
        String node = near.equals("_agent") ? api.nodeName() : near;
        return new QuerySource(datacenter(request), "", node, "", false, "");
    }

    /** Returns the node metadata to filter by, or {@code null} if none is given. */
    public static @Nullable Map<String, String> nodeMeta(Request request) {
        List<String> pairs = request.parameters().all("node-meta");
        if (pairs.isEmpty()) {
            return null;
        }
        Map<String, String> meta = new HashMap<>();
        for (String pair : pairs) {
            int colon = pair.indexOf(':');
            meta.put(colon < 0 ? pair : pair.substring(0, colon), colon < 0 ? "" : pair.substring(colon + 1));
        }
        return meta;
    }

    /**
     * Compiles the filter of a request that the agent serves locally. A missing filter matches everything.
     *
     * @throws HttpError if the expression is not valid for these fields
     */
    public static <T> Filter<T> filter(Request request, Selectors<T> selectors) {
        try {
            return Filter.compile(request.parameters().text("filter"), selectors);
        } catch (FilterException rejected) {
            throw new HttpError(500, FilterException.PREFIX + rejected.getMessage());
        }
    }
}
