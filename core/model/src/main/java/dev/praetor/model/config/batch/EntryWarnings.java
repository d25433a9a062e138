package dev.praetor.model.config.batch;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.config.chain.ServiceRouteDestination;
import dev.praetor.model.config.chain.ServiceRouteDestinationCodec;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatch;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.UpstreamConfiguration;
import dev.praetor.model.config.intention.IntentionHTTPPermission;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds valid settings that are unlikely to have the intended effect. */
public final class EntryWarnings {

    private EntryWarnings() {}

    /**
     * Returns the warnings for an entry.
     *
     * @param entries the configuration after the write
     * @param defaultAllow whether a request that matches no intention is allowed
     */
    public static List<String> of(ConfigEntry entry, EntryLookup entries, boolean defaultAllow) {
        List<String> warnings = new ArrayList<>(ineffectiveSettings(entry, entries, defaultAllow));
        warnings.addAll(MetaWarnings.of(entry));
        if (entry instanceof ServiceRouterConfigEntry
                || entry instanceof ServiceSplitterConfigEntry
                || entry instanceof ServiceResolverConfigEntry) {
            // Validation accepts chains that are too large, or that were already broken.
            try {
                ChainCompiler.compile(entries, entry.name(), "dc1", "", ChainOverrides.NONE);
            } catch (ChainException invalid) {
                warnings.add("proxies cannot use the discovery chain: " + invalid.text());
            }
        }
        return warnings;
    }

    private static List<String> ineffectiveSettings(ConfigEntry entry, EntryLookup entries, boolean defaultAllow) {
        return switch (entry) {
            case ServiceRouterConfigEntry router -> ignoredTimeouts(router, entries, _ -> true);
            case ServiceResolverConfigEntry resolver -> {
                ServiceRouterConfigEntry router = entries.router(resolver.name());
                yield router == null ? List.of() : ignoredTimeouts(router, entries, resolver.name()::equalsIgnoreCase);
            }
            case ServiceConfigEntry defaults -> ineffectiveEjection(defaults);
            case ServiceIntentionsConfigEntry intentions when defaultAllow -> unmatchedRequests(intentions);
            default -> List.of();
        };
    }

    /** A route uses only its own timeout, and the implicit last route has none. */
    private static List<String> ignoredTimeouts(
            ServiceRouterConfigEntry router, EntryLookup entries, Predicate<String> relevant) {
        Set<String> services = new LinkedHashSet<>();
        boolean catchAll = false;
        for (ServiceRoute route : Objects.requireNonNullElse(router.routes(), List.<ServiceRoute>of())) {
            ServiceRouteDestination to =
                    Objects.requireNonNullElse(route.destination(), ServiceRouteDestinationCodec.ZERO);
            if (to.requestTimeout().isZero()) {
                services.add(to.service().isEmpty() ? router.name() : to.service());
            }
            catchAll |= matchesAll(route);
        }
        if (!catchAll) {
            services.add(router.name());
        }
        return services.stream()
                .filter(relevant)
                .filter(service -> hasRequestTimeout(entries.resolver(service)))
                .map(service -> "RequestTimeout of service-resolver " + GoQuote.quote(service)
                        + " does not apply to requests that pass through service-router " + GoQuote.quote(router.name())
                        + "; set Destination.RequestTimeout on its routes, including one that matches all requests")
                .toList();
    }

    private static boolean hasRequestTimeout(@Nullable ServiceResolverConfigEntry resolver) {
        return resolver != null && resolver.requestTimeout().isPositive();
    }

    private static boolean matchesAll(ServiceRoute route) {
        ServiceRouteHTTPMatch http =
                route.match() == null ? null : route.match().http();
        return http == null
                || (matchesAllPaths(http.pathExact(), http.pathPrefix(), http.pathRegex())
                        && isEmpty(http.header())
                        && isEmpty(http.queryParam())
                        && isEmpty(http.methods()));
    }

    private static List<String> ineffectiveEjection(ServiceConfigEntry defaults) {
        UpstreamConfiguration upstreams = defaults.upstreamConfig();
        if (upstreams == null) {
            return List.of();
        }
        return Stream.concat(
                        Stream.ofNullable(upstreams.defaults()),
                        Stream.ofNullable(upstreams.overrides()).flatMap(List::stream))
                .filter(upstream -> upstream.passiveHealthCheck() != null
                        && upstream.passiveHealthCheck().maxEjectionPercent() == null)
                .map(upstream -> "PassiveHealthCheck of "
                        + (upstream.name().isEmpty()
                                ? "the upstream defaults"
                                : "upstream " + GoQuote.quote(upstream.name()))
                        + " has no MaxEjectionPercent; with Envoy's default of 10, an upstream with fewer than 10"
                        + " instances never ejects one, so errors cause no failover")
                .toList();
    }

    private static List<String> unmatchedRequests(ServiceIntentionsConfigEntry intentions) {
        return Stream.ofNullable(intentions.sources())
                .flatMap(List::stream)
                .filter(source -> source.permissions() != null
                        && source.permissions().stream()
                                .anyMatch(permission -> permission.action().equals("allow"))
                        && source.permissions().stream().noneMatch(EntryWarnings::coversAll))
                .map(source -> "requests from " + GoQuote.quote(source.name())
                        + " that match none of its Permissions are allowed, because the default policy is allow;"
                        + " add a last permission that denies PathPrefix \"/\"")
                .toList();
    }

    private static boolean coversAll(IntentionPermission permission) {
        IntentionHTTPPermission http = permission.http();
        return http != null
                && permission.jwt() == null
                && matchesAllPaths(http.pathExact(), http.pathPrefix(), http.pathRegex())
                && isEmpty(http.header())
                && isEmpty(http.methods());
    }

    private static boolean matchesAllPaths(String exact, String prefix, String regex) {
        return exact.isEmpty() && (prefix.isEmpty() || prefix.equals("/")) && (regex.isEmpty() || regex.equals(".*"));
    }

    private static boolean isEmpty(@Nullable List<?> list) {
        return list == null || list.isEmpty();
    }
}
