package dev.praetor.envoy.extension;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.FilterChains;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Inserts a filter into every filter chain of one side's listeners.
 *
 * @param httpFilter the filter for chains with an HTTP connection manager
 * @param networkFilter the filter for other chains
 * @param everyChain whether a chain for which there is no filter is an error
 */
record FilterInsertion(
        Direction direction,
        @Nullable Message httpFilter,
        @Nullable Message networkFilter,
        Position position,
        boolean everyChain)
        implements Patch {

    /**
     * Where the filter goes.
     *
     * @param anchor the name of the filter that the location refers to; empty for the router or TCP proxy
     */
    record Position(String location, String anchor) {
        static final Position DEFAULT = new Position("BeforeFirstMatch", "");

        static Position read(Arguments options) {
            return new Position(
                    options.choice(
                            "Location",
                            DEFAULT.location,
                            "First",
                            "Last",
                            "BeforeFirstMatch",
                            "AfterFirstMatch",
                            "BeforeLastMatch",
                            "AfterLastMatch"),
                    options.string("FilterName"));
        }

        private List<Message> insert(List<Message> filters, Message filter, String terminal) {
            List<Message> result = new ArrayList<>(filters);
            result.add(index(filters, anchor.isEmpty() ? terminal : anchor), filter);
            return result;
        }

        /** Envoy rejects a filter after the terminal one, so the index is at most that of the last filter. */
        private int index(List<Message> filters, String name) {
            int last = Math.max(0, filters.size() - 1);
            if (!location.endsWith("Match")) {
                return location.equals("First") ? 0 : last;
            }
            List<String> names =
                    filters.stream().map(filter -> filter.string("name")).toList();
            int match = location.endsWith("FirstMatch") ? names.indexOf(name) : names.lastIndexOf(name);
            if (match < 0) {
                throw UnavailableException.failed("the filter " + GoQuote.quote(name) + " is not one of " + names);
            }
            return Math.min(last, location.startsWith("After") ? match + 1 : match);
        }
    }

    /** Encodes the filters, so that invalid arguments are reported before any listener is patched. */
    FilterInsertion {
        Stream.of(Optional.ofNullable(httpFilter), Optional.ofNullable(networkFilter))
                .flatMap(Optional::stream)
                .forEach(filter -> filter.encode("envoy.config.listener.v3.Filter"));
    }

    @Override
    public boolean appliesTo(ResourceKey key, Direction side) {
        return key.type() == ResourceType.LISTENER && side == direction;
    }

    @Override
    public Message apply(Message listener) {
        return FilterChains.map(listener, this::patchChain);
    }

    private Message patchChain(Message chain) {
        List<Message> filters = chain.messages("filters");
        boolean http = filters.stream().anyMatch(FilterChains::isHttpManager);
        Message filter = http ? httpFilter : networkFilter;
        if (filter == null) {
            if (everyChain) {
                throw UnavailableException.failed(
                        "the extension does not support " + (http ? "HTTP" : "TCP") + " filter chains");
            }
            return chain;
        }
        return http
                ? FilterChains.mapHttpFilters(chain, own -> position.insert(own, filter, "envoy.filters.http.router"))
                : chain.with("filters", position.insert(filters, filter, "envoy.filters.network.tcp_proxy"));
    }
}
