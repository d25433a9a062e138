package dev.praetor.agent.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A configured watch, with exactly one handler.
 *
 * @param script a shell command, from the deprecated {@code handler}
 * @param arguments a command and its arguments, from {@code args}; nothing runs if it is empty
 */
public record ConfiguredWatch(
        WatchPlan plan,
        @Nullable String script,
        @Nullable List<String> arguments,
        @Nullable HttpHandlerSettings http) {

    private static final Set<String> HANDLERS = Set.of("handler", "args");
    private static final String HANDLER_DEPRECATION =
            "The 'handler' field in watches has been deprecated; use 'args' instead";

    /**
     * Parses one entry of {@code watches}. Pure; used at startup, on reload and for validation.
     *
     * @param raw the decoded strings, booleans, numbers, lists and maps
     * @param warnings receives warnings to log
     * @throws WatchException with Consul's startup error
     */
    public static ConfiguredWatch parse(Map<String, ?> raw, Consumer<String> warnings) throws WatchException {
        WatchParameters parameters = new WatchParameters(raw);
        // Consul decodes through HCL, where a single-element list equals its element.
        parameters
                .remaining()
                .replaceAll(
                        (name, value) -> value instanceof List<?> list && list.size() == 1 ? list.getFirst() : value);
        if (!parameters.has("handler_type")) {
            parameters.put("handler_type", "script");
        }
        Object handlerType = parameters.peek("handler_type");
        if (!"script".equals(handlerType) && !"http".equals(handlerType)) {
            throw new WatchException("Handler type '" + GoSyntax.text(handlerType) + "' not recognized");
        }
        WatchPlan plan;
        try {
            plan = WatchPlan.parse(parameters, HANDLERS);
        } catch (WatchException e) {
            throw new WatchException(
                    "Failed to parse watch (" + GoSyntax.print(parameters.remaining()) + "): " + e.getMessage());
        }
        WatchFormat format = plan.request().format();
        if (format == WatchFormat.CONNECT_ROOTS || format == WatchFormat.CONNECT_LEAF) {
            throw new WatchException("Watch type " + plan.request().type() + " is not allowed in agent config");
        }
        return withHandler(plan, warnings);
    }

    /** Returns whether both watches run the same command. An HTTP handler has none. */
    boolean hasSameCommand(ConfiguredWatch other) {
        return http == null && Objects.equals(script, other.script) && Objects.equals(arguments, other.arguments);
    }

    private static ConfiguredWatch withHandler(WatchPlan plan, Consumer<String> warnings) throws WatchException {
        boolean hasScript = plan.exempt().containsKey("handler");
        boolean hasArguments = plan.exempt().containsKey("args");
        if (hasScript) {
            warnings.accept(HANDLER_DEPRECATION);
        }
        int handlers = (hasScript ? 1 : 0) + (hasArguments ? 1 : 0) + (plan.http() == null ? 0 : 1);
        if (handlers == 0) {
            throw new WatchException("Must define a watch handler");
        }
        if (handlers > 1) {
            throw new WatchException("Only one watch handler allowed");
        }
        return new ConfiguredWatch(
                plan,
                hasScript ? script(plan.exempt().get("handler")) : null,
                hasArguments ? arguments(plan.exempt().get("args")) : null,
                plan.http());
    }

    private static String script(@Nullable Object raw) throws WatchException {
        if (raw instanceof String text) {
            return text;
        }
        throw new WatchException("Watch handler must be a string");
    }

    private static List<String> arguments(@Nullable Object raw) throws WatchException {
        if (raw instanceof String text) {
            return List.of(text);
        }
        if (!(raw instanceof List<?> list)) {
            throw new WatchException("Watch args must be a list of strings");
        }
        List<String> arguments = new ArrayList<>();
        for (Object item : list) {
            if (!(item instanceof String text)) {
                throw new WatchException("Watch args must be a list of strings");
            }
            arguments.add(text);
        }
        return List.copyOf(arguments);
    }
}
