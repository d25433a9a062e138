package dev.praetor.agent.watch;

import dev.praetor.agent.watch.WatchQuery.Parameter;
import java.util.ArrayList;
import java.util.List;

/** Builds each watch type's query from its parameters, validating them in Consul's order. */
final class WatchQueries {

    private WatchQueries() {}

    static WatchQuery of(String type, WatchParameters parameters) throws WatchException {
        return switch (type) {
            case "key" -> key(parameters);
            case "keyprefix" -> keyPrefix(parameters);
            case "services" -> list(type, "/v1/catalog/services", parameters, WatchFormat.SERVICES);
            case "nodes" -> list(type, "/v1/catalog/nodes", parameters, WatchFormat.NODES);
            case "service" -> service(parameters);
            case "checks" -> checks(parameters);
            case "event" -> event(parameters);
            case "connect_roots" ->
                new WatchQuery(type, "/v1/agent/connect/ca/roots", List.of(), WatchFormat.CONNECT_ROOTS);
            case "connect_leaf" ->
                new WatchQuery(
                        type,
                        "/v1/agent/connect/ca/leaf/" + parameters.text("service"),
                        List.of(),
                        WatchFormat.CONNECT_LEAF);
            case "agent_service" ->
                new WatchQuery(
                        type,
                        "/v1/agent/service/" + parameters.text("service_id"),
                        List.of(),
                        WatchFormat.AGENT_SERVICE);
            default -> throw new WatchException("Unsupported watch type: " + type);
        };
    }

    private static WatchQuery key(WatchParameters parameters) throws WatchException {
        List<Parameter> query = stale(parameters);
        String key = required("key", parameters);
        return new WatchQuery("key", "/v1/kv/" + withoutSlash(key), query, WatchFormat.KEY);
    }

    private static WatchQuery keyPrefix(WatchParameters parameters) throws WatchException {
        List<Parameter> query = stale(parameters);
        String prefix = required("prefix", parameters);
        query.add(new Parameter("recurse", ""));
        return new WatchQuery("keyprefix", "/v1/kv/" + withoutSlash(prefix), query, WatchFormat.KEYS);
    }

    private static String withoutSlash(String key) {
        return key.startsWith("/") ? key.substring(1) : key;
    }

    private static WatchQuery list(String type, String path, WatchParameters parameters, WatchFormat format)
            throws WatchException {
        List<Parameter> query = stale(parameters);
        filter(parameters.text("filter"), query);
        return new WatchQuery(type, path, query, format);
    }

    private static WatchQuery service(WatchParameters parameters) throws WatchException {
        List<Parameter> query = stale(parameters);
        String filter = parameters.text("filter");
        String service = required("service", parameters);
        for (String tag : parameters.strings("tag")) {
            query.add(new Parameter("tag", tag));
        }
        if (parameters.flag("passingonly")) {
            query.add(new Parameter("passing", "1"));
        }
        filter(filter, query);
        return new WatchQuery("service", "/v1/health/service/" + service, query, WatchFormat.SERVICE);
    }

    private static WatchQuery checks(WatchParameters parameters) throws WatchException {
        List<Parameter> query = stale(parameters);
        String service = parameters.text("service");
        String state = parameters.text("state");
        filter(parameters.text("filter"), query);
        if (!service.isEmpty() && !state.isEmpty()) {
            throw new WatchException("Cannot specify service and state");
        }
        String path = service.isEmpty()
                ? "/v1/health/state/" + (state.isEmpty() ? "any" : state)
                : "/v1/health/checks/" + service;
        return new WatchQuery("checks", path, query, WatchFormat.CHECKS);
    }

    private static WatchQuery event(WatchParameters parameters) throws WatchException {
        String name = parameters.text("name");
        List<Parameter> query = name.isEmpty() ? List.of() : List.of(new Parameter("name", name));
        return new WatchQuery("event", "/v1/event/list", query, WatchFormat.EVENTS);
    }

    private static String required(String name, WatchParameters parameters) throws WatchException {
        String value = parameters.text(name);
        if (value.isEmpty()) {
            throw new WatchException("Must specify a single " + name + " to watch");
        }
        return value;
    }

    private static List<Parameter> stale(WatchParameters parameters) throws WatchException {
        List<Parameter> query = new ArrayList<>();
        if (parameters.flag("stale")) {
            query.add(new Parameter("stale", ""));
        }
        return query;
    }

    private static void filter(String filter, List<Parameter> query) {
        if (!filter.isEmpty()) {
            query.add(new Parameter("filter", filter));
        }
    }
}
