package dev.praetor.envoy.outbound;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatch;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatchHeader;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatchQueryParam;
import dev.praetor.model.config.chain.ServiceRouteMatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts the match criteria of a service router's route. */
public final class RouteMatches {

    private RouteMatches() {}

    public static Message of(@Nullable ServiceRouteMatch match) {
        ServiceRouteHTTPMatch http = match == null ? null : match.http();
        if (http == null) {
            return Routes.MATCH_ALL;
        }
        List<Message> headers = new ArrayList<>();
        Lists.orEmpty(http.header()).forEach(header -> headers.add(header(header)));
        List<String> methods = Lists.orEmpty(http.methods());
        if (!methods.isEmpty()) {
            headers.add(Message.of("name", ":method").with("string_match.safe_regex.regex", String.join("|", methods)));
        }
        return path(http)
                .withIf(http.caseInsensitive(), "case_sensitive", false)
                .with("headers", headers)
                .with(
                        "query_parameters",
                        Lists.orEmpty(http.queryParam()).stream()
                                .map(RouteMatches::parameter)
                                .toList());
    }

    private static Message path(ServiceRouteHTTPMatch http) {
        return firstSet(
                        List.of("path", "prefix", "safe_regex.regex"),
                        List.of(http.pathExact(), http.pathPrefix(), http.pathRegex()))
                .orElse(Routes.MATCH_ALL);
    }

    private static Message header(ServiceRouteHTTPMatchHeader header) {
        return valueMatcher(List.of(header.exact(), header.regex(), header.prefix(), header.suffix()))
                .with("name", header.name())
                .with("invert_match", header.invert());
    }

    private static Message parameter(ServiceRouteHTTPMatchQueryParam parameter) {
        return valueMatcher(List.of(parameter.exact(), parameter.regex())).with("name", parameter.name());
    }

    /** Validation allows exactly one criterion, so a matcher without a pattern tests for presence. */
    private static Message valueMatcher(List<String> patterns) {
        return firstSet(List.of("exact", "safe_regex.regex", "prefix", "suffix"), patterns)
                .map(matcher -> Message.of("string_match", matcher))
                .orElseGet(() -> Message.of("present_match", true));
    }

    /** Returns a message with the first value that is not empty, under the path at the same position. */
    private static Optional<Message> firstSet(List<String> paths, List<String> values) {
        return IntStream.range(0, values.size())
                .filter(i -> !values.get(i).isEmpty())
                .mapToObj(i -> Message.of(paths.get(i), values.get(i)))
                .findFirst();
    }
}
