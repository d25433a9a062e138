package dev.praetor.cli.command;

import dev.praetor.base.go.GoParseException;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.model.filter.GoRegexp;

/**
 * The flags that select an event's target nodes: regular expressions that each node matches against its name, services
 * and tags.
 */
public final class NodeFilter {

    private final Setting<String> node;
    private final Setting<String> service;
    private final Setting<String> tag;

    /** Declares the flags in {@code flags}. */
    public NodeFilter(FlagSet flags) {
        node = flags.string("node", "", "Targets nodes whose name matches this regular expression.");
        service = flags.string("service", "", "Targets nodes with a service that matches this regular expression.");
        tag = flags.string("tag", "", "Narrows -service to instances with a tag that matches this regular expression.");
    }

    /** Returns an error message if the flags are invalid, or an empty string. */
    public String usageError() {
        try {
            compile("node", node);
            compile("service", service);
            compile("tag", tag);
        } catch (GoParseException e) {
            return String.valueOf(e.getMessage());
        }
        return !tag.get().isEmpty() && service.get().isEmpty()
                ? "Cannot provide tag filter without service filter."
                : "";
    }

    private static void compile(String kind, Setting<String> filter) {
        if (filter.isGiven() && filter.get().isEmpty()) {
            throw new GoParseException(
                    "-" + kind + " is empty, so it would match everything. Omit it if that is intended.");
        }
        try {
            GoRegexp.compile(filter.get());
        } catch (GoParseException e) {
            throw new GoParseException("Failed to compile " + kind + " filter regexp: " + e.getMessage());
        }
    }

    /** Adds the filters to the request that fires the event. */
    public Target apply(Target target) {
        return target.withIfSet("node", node.get())
                .withIfSet("service", service.get())
                .withIfSet("tag", tag.get());
    }
}
