package dev.praetor.envoy.common;

import dev.praetor.envoy.type.Message;
import java.util.List;
import java.util.function.UnaryOperator;

/** Edits the filter chains of a finished listener. */
public final class FilterChains {
    private static final String DEFAULT_CHAIN = "default_filter_chain";

    private FilterChains() {}

    /** Edits every filter chain, including the default one. */
    public static Message map(Message listener, UnaryOperator<Message> edit) {
        Message edited = listener.with(
                "filter_chains",
                listener.messages("filter_chains").stream().map(edit).toList());
        return listener.get(DEFAULT_CHAIN) == null
                ? edited
                : edited.with(DEFAULT_CHAIN, edit.apply(listener.message(DEFAULT_CHAIN)));
    }

    public static boolean isHttpManager(Message filter) {
        return filter.message("typed_config").type().equals(ListenerOptions.HTTP_MANAGER);
    }

    /** Edits the configuration of a chain's HTTP connection manager, if it has one. */
    public static Message mapHttpManager(Message chain, UnaryOperator<Message> edit) {
        return chain.with(
                "filters",
                chain.messages("filters").stream()
                        .map(filter -> isHttpManager(filter)
                                ? filter.with("typed_config", edit.apply(filter.message("typed_config")))
                                : filter)
                        .toList());
    }

    public static Message mapHttpFilters(Message chain, UnaryOperator<List<Message>> edit) {
        return mapHttpManager(
                chain, manager -> manager.with("http_filters", edit.apply(manager.messages("http_filters"))));
    }
}
