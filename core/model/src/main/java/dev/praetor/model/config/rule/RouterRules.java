package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.config.chain.ServiceRouteDestination;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatch;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatchBuilder;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatchHeader;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatchQueryParam;
import dev.praetor.model.config.chain.ServiceRouteMatch;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceRouterConfigEntryBuilder;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for {@code service-router}. */
final class RouterRules {

    private static final Set<String> RETRY_CONDITIONS = Set.of(
            "5xx",
            "gateway-error",
            "reset",
            "connect-failure",
            "envoy-ratelimited",
            "retriable-4xx",
            "refused-stream",
            "cancelled",
            "deadline-exceeded",
            "internal",
            "resource-exhausted",
            "unavailable");

    private RouterRules() {}

    static ServiceRouterConfigEntry validate(ServiceRouterConfigEntry input) {
        ServiceRouterConfigEntry entry = ServiceRouterConfigEntryBuilder.from(input)
                .routes(EntryValidation.mapEach(input.routes(), RouterRules::normalize))
                .build();
        EntryValidation.require(!entry.name().isEmpty(), "Name is required");
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        List<ServiceRoute> routes = orEmpty(entry.routes());
        for (int index = 0; index < routes.size(); index++) {
            require("Route[" + index + "]", routes.get(index));
        }
        return entry;
    }

    private static ServiceRoute normalize(ServiceRoute route) {
        ServiceRouteHTTPMatch http = http(route);
        if (http == null) {
            return route;
        }
        ServiceRouteHTTPMatch normalized = ServiceRouteHTTPMatchBuilder.from(http)
                .methods(HttpMethods.normalize(http.methods()))
                .build();
        return new ServiceRoute(new ServiceRouteMatch(normalized), route.destination());
    }

    private static @Nullable ServiceRouteHTTPMatch http(ServiceRoute route) {
        return route.match() == null ? null : route.match().http();
    }

    private static void require(String location, ServiceRoute route) {
        ServiceRouteHTTPMatch http = http(route);
        boolean literalPath = false;
        if (http != null) {
            literalPath = HttpMethods.requirePath(location, " ", http.pathExact(), http.pathPrefix(), http.pathRegex())
                    && http.pathRegex().isEmpty();
            requireHeaders(location, orEmpty(http.header()));
            requireParameters(location, orEmpty(http.queryParam()));
            HttpMethods.require(location + " ", http.methods());
        }
        ServiceRouteDestination destination = route.destination();
        if (destination == null) {
            return;
        }
        EntryValidation.require(
                destination.prefixRewrite().isEmpty() || literalPath,
                location + " cannot make use of PrefixRewrite without configuring either PathExact or PathPrefix");
        for (String condition : orEmpty(destination.retryOn())) {
            EntryValidation.require(
                    RETRY_CONDITIONS.contains(condition),
                    location + " contains an invalid retry condition: " + GoQuote.quote(condition));
        }
    }

    private static void requireHeaders(String location, List<ServiceRouteHTTPMatchHeader> headers) {
        for (int index = 0; index < headers.size(); index++) {
            ServiceRouteHTTPMatchHeader header = headers.get(index);
            String at = location + " Header[" + index + "]";
            EntryValidation.require(!header.name().isEmpty(), at + " missing required Name field");
            int parts = EntryValidation.count(
                    header.present(),
                    !header.exact().isEmpty(),
                    !header.prefix().isEmpty(),
                    !header.suffix().isEmpty(),
                    !header.regex().isEmpty());
            EntryValidation.require(
                    parts == 1, at + " should only contain one of Present, Exact, Prefix, Suffix, or Regex");
        }
    }

    private static void requireParameters(String location, List<ServiceRouteHTTPMatchQueryParam> parameters) {
        for (int index = 0; index < parameters.size(); index++) {
            ServiceRouteHTTPMatchQueryParam parameter = parameters.get(index);
            String at = location + " QueryParam[" + index + "]";
            EntryValidation.require(!parameter.name().isEmpty(), at + " missing required Name field");
            int parts = EntryValidation.count(
                    parameter.present(),
                    !parameter.exact().isEmpty(),
                    !parameter.regex().isEmpty());
            EntryValidation.require(parts == 1, at + " should only contain one of Present, Exact, or Regex");
        }
    }
}
