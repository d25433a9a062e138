package dev.praetor.model.config.batch;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.HTTPHeaderMatch;
import dev.praetor.model.config.gateway.HTTPMatch;
import dev.praetor.model.config.gateway.HTTPMatchCodec;
import dev.praetor.model.config.gateway.HTTPPathMatch;
import dev.praetor.model.config.gateway.HTTPQueryMatch;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteRule;
import dev.praetor.model.config.gateway.HTTPService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the weights and matches of an {@code http-route} that do not work as they read. */
public final class HttpRouteWarnings {

    /** Matches with the same path, headers and parameters have the same precedence, so the first of them wins. */
    private record Criteria(
            HTTPPathMatch path, String method, Set<HTTPHeaderMatch> headers, Set<HTTPQueryMatch> query) {

        static Criteria of(HTTPMatch match) {
            return new Criteria(
                    match.path().match().isEmpty() ? new HTTPPathMatch("prefix", "/") : match.path(),
                    match.method().toUpperCase(Locale.ROOT),
                    new HashSet<>(orEmpty(match.headers())),
                    new HashSet<>(orEmpty(match.query())));
        }

        /** Returns the criteria of equal precedence that match all requests that these do. */
        Stream<Criteria> covering() {
            HTTPPathMatch wider = path.match().equals("exact") ? new HTTPPathMatch("prefix", path.value()) : path;
            return Stream.of(wider, path)
                    .flatMap(each -> Stream.of(
                            new Criteria(each, "", headers, query), new Criteria(each, method, headers, query)));
        }
    }

    private HttpRouteWarnings() {}

    /** Returns the warnings for an entry as it was submitted, because normalization replaces some weights. */
    public static List<String> of(@Nullable ConfigEntry submitted) {
        List<HTTPRouteRule> rules =
                submitted instanceof HTTPRouteConfigEntry route ? orEmpty(route.rules()) : List.of();
        List<String> warnings = new ArrayList<>();
        Map<Criteria, Integer> firstRule = new HashMap<>();
        for (int index = 0; index < rules.size(); index++) {
            String rule = "Rules[" + index + "]";
            List<HTTPService> services = orEmpty(rules.get(index).services());
            List<HTTPService> effective = HTTPService.withEffectiveWeights(services);
            for (int position = 0; position < services.size(); position++) {
                Integer weight = services.get(position).weight();
                if (weight != null && weight != effective.get(position).share()) {
                    warnings.add(rule + ": service "
                            + GoQuote.quote(services.get(position).name())
                            + " gets traffic, because its Weight of " + weight + " counts as 1; to send it none, set"
                            + " its Weight to 0 and another service's above 0");
                }
            }
            List<HTTPMatch> configured = orEmpty(rules.get(index).matches());
            List<Criteria> matches = (configured.isEmpty() ? List.of(HTTPMatchCodec.ZERO) : configured)
                    .stream().map(Criteria::of).toList();
            for (Criteria match : matches) {
                match.covering()
                        .filter(firstRule::containsKey)
                        .findFirst()
                        .ifPresent(earlier -> warnings.add(rule + ": the match of "
                                + GoQuote.quote(match.path().value()) + " is never used, because Rules["
                                + firstRule.get(earlier)
                                + "] matches its requests first; put the more specific rule first"));
            }
            for (Criteria match : matches) {
                firstRule.putIfAbsent(match, index);
            }
        }
        return warnings;
    }
}
