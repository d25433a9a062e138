package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.gateway.HTTPHeaderMatch;
import dev.praetor.model.config.gateway.HTTPMatch;
import dev.praetor.model.config.gateway.HTTPPathMatch;
import dev.praetor.model.config.gateway.HTTPQueryMatch;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntryBuilder;
import dev.praetor.model.config.gateway.HTTPRouteRule;
import dev.praetor.model.config.gateway.HTTPService;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Rules for {@code http-route}. */
final class HttpRouteRules {

    private static final Set<String> PATHS = Set.of("exact", "prefix", "regex");
    private static final Set<String> QUERIES = Set.of("present", "exact", "regex");
    private static final Set<String> HEADERS = Set.of("present", "exact", "prefix", "suffix", "regex");

    private HttpRouteRules() {}

    static HTTPRouteConfigEntry validate(HTTPRouteConfigEntry input) {
        HTTPRouteConfigEntry entry = HTTPRouteConfigEntryBuilder.from(input)
                .parents(Routes.normalizeParents(input.parents()))
                .rules(EntryValidation.mapEach(input.rules(), HttpRouteRules::normalize))
                .build();
        for (String host : orEmpty(entry.hostnames())) {
            String quoted = GoQuote.quote(host);
            EntryValidation.require(
                    EntryValidation.isDomainName(host), "host " + quoted + " must be a valid DNS hostname");
            EntryValidation.require(!host.contains(EntryValidation.ALL), "host " + quoted + " must not be a wildcard");
        }
        Routes.requireServices(entry.services());
        Routes.requireParents(entry.parents());
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        List<HTTPRouteRule> rules = orEmpty(entry.rules());
        for (int index = 0; index < rules.size(); index++) {
            List<HTTPMatch> matches = orEmpty(rules.get(index).matches());
            for (int position = 0; position < matches.size(); position++) {
                require("Rule[" + index + "], Match[" + position + "], ", matches.get(position));
            }
        }
        return entry;
    }

    private static HTTPRouteRule normalize(HTTPRouteRule rule) {
        return new HTTPRouteRule(
                rule.filters(),
                rule.responseFilters(),
                EntryValidation.mapEach(rule.matches(), HttpRouteRules::normalize),
                rule.services() == null ? null : HTTPService.withEffectiveWeights(rule.services()));
    }

    private static HTTPMatch normalize(HTTPMatch match) {
        HTTPPathMatch path = match.path().match().isEmpty() ? new HTTPPathMatch("prefix", "/") : match.path();
        return new HTTPMatch(match.headers(), match.method().toUpperCase(Locale.ROOT), path, match.query());
    }

    private static void require(String position, HTTPMatch match) {
        EntryValidation.require(
                match.method().isEmpty() || HttpMethods.isValid(match.method()),
                position + "Method contains an invalid method " + GoQuote.quote(match.method()));
        List<HTTPQueryMatch> queries = orEmpty(match.query());
        for (int index = 0; index < queries.size(); index++) {
            String at = position + "Query[" + index + "], ";
            EntryValidation.require(!queries.get(index).name().isEmpty(), at + "missing required Name field");
            EntryValidation.require(
                    QUERIES.contains(queries.get(index).match()),
                    at + "match type should be one of present, exact, or regex");
        }
        List<HTTPHeaderMatch> headers = orEmpty(match.headers());
        for (int index = 0; index < headers.size(); index++) {
            String at = position + "Headers[" + index + "], ";
            EntryValidation.require(!headers.get(index).name().isEmpty(), at + "missing required Name field");
            EntryValidation.require(
                    HEADERS.contains(headers.get(index).match()),
                    at + "match type should be one of present, exact, prefix, suffix, or regex");
        }
        HTTPPathMatch path = match.path();
        EntryValidation.require(
                PATHS.contains(path.match()), position + "Path, match type should be one of exact, prefix, or regex");
        EntryValidation.require(
                path.match().equals("regex") || path.value().startsWith("/"),
                position + "Path, " + path.match() + " type match doesn't start with '/': "
                        + GoQuote.quote(path.value()));
    }
}
