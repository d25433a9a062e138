package dev.praetor.cli.command.watch;

import dev.praetor.agent.watch.WatchException;
import dev.praetor.agent.watch.WatchFormat;
import dev.praetor.agent.watch.WatchPlan;
import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoParseException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The flags that select the watch type and its parameters (cli.md section 2.2, row watch). */
final class WatchFlags {

    private final Setting<String> type;
    private final Setting<String> key;
    private final Setting<String> prefix;
    private final Setting<String> service;
    private final Setting<List<String>> tags;
    private final Setting<String> passingOnly;
    private final Setting<String> state;
    private final Setting<String> name;
    private final Setting<String> filter;

    /** Declares the flags in {@code flags}. */
    WatchFlags(FlagSet flags) {
        type = flags.string(
                "type", "", "Watch type: key, keyprefix, services, nodes, service, checks or event. Required.");
        key = flags.string("key", "", "Key to watch, for type key.");
        prefix = flags.string("prefix", "", "Key prefix to watch, for type keyprefix.");
        service = flags.string("service", "", "Service name. Required for type service and optional for type checks.");
        tags = flags.list("tag", "Tag that instances must have, for type service. May be repeated.");
        passingOnly = flags.string(
                "passingonly",
                "",
                "Whether to include only instances that pass all health checks, for type service: `[true|false]`.");
        state = flags.string(
                "state", "", "Check state to watch, for type checks: any (the default), passing, warning or critical.");
        name = flags.string("name", "", "Event name to watch, for type event. The default is all events.");
        filter = flags.string("filter", "", "Filter expression, for types that list nodes, services or checks.");
    }

    /** The value of {@code -type}, or an empty string. */
    String type() {
        return type.get();
    }

    /** Builds the watch plan from the flags. */
    WatchPlan plan() throws WatchException {
        WatchPlan plan = WatchPlan.parse(parameters());
        WatchFormat format = plan.request().format();
        if (format == WatchFormat.CONNECT_ROOTS
                || format == WatchFormat.CONNECT_LEAF
                || format == WatchFormat.AGENT_SERVICE) {
            throw new WatchException("Type " + type.get() + " is not supported in the CLI tool");
        }
        return plan;
    }

    private Map<String, Object> parameters() throws WatchException {
        Map<String, Object> parameters = new LinkedHashMap<>();
        Fields.putIfSet(parameters, "type", type.get());
        Fields.putIfSet(parameters, "key", key.get());
        Fields.putIfSet(parameters, "prefix", prefix.get());
        Fields.putIfSet(parameters, "service", service.get());
        if (!tags.get().isEmpty()) {
            parameters.put("tag", tags.get());
        }
        if (!passingOnly.get().isEmpty()) {
            parameters.put("passingonly", isTrue(passingOnly.get()));
        }
        Fields.putIfSet(parameters, "state", state.get());
        Fields.putIfSet(parameters, "name", name.get());
        Fields.putIfSet(parameters, "filter", filter.get());
        return parameters;
    }

    private static boolean isTrue(String text) throws WatchException {
        try {
            return GoNumbers.parseBool(text);
        } catch (GoParseException e) {
            throw new WatchException("Failed to parse passingonly flag: " + e.getMessage());
        }
    }
}
