package dev.praetor.envoy.common;

import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.EnvoyJson;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.UserJson;
import dev.praetor.model.catalog.AccessLogsConfig;
import java.util.List;
import java.util.Map;

/** Converts a proxy's access log settings. */
public final class AccessLogs {
    private static final String LOGGERS = "envoy.extensions.access_loggers.";
    private static final Map<String, String> DEFAULT_FORMAT = Map.ofEntries(
            Map.entry("start_time", "%START_TIME%"),
            Map.entry("route_name", "%ROUTE_NAME%"),
            Map.entry("method", "%REQ(:METHOD)%"),
            Map.entry("path", "%REQ(X-ENVOY-ORIGINAL-PATH?:PATH)%"),
            Map.entry("protocol", "%PROTOCOL%"),
            Map.entry("response_code", "%RESPONSE_CODE%"),
            Map.entry("response_flags", "%RESPONSE_FLAGS%"),
            Map.entry("response_code_details", "%RESPONSE_CODE_DETAILS%"),
            Map.entry("connection_termination_details", "%CONNECTION_TERMINATION_DETAILS%"),
            Map.entry("bytes_received", "%BYTES_RECEIVED%"),
            Map.entry("bytes_sent", "%BYTES_SENT%"),
            Map.entry("duration", "%DURATION%"),
            Map.entry("upstream_service_time", "%RESP(X-ENVOY-UPSTREAM-SERVICE-TIME)%"),
            Map.entry("x_forwarded_for", "%REQ(X-FORWARDED-FOR)%"),
            Map.entry("user_agent", "%REQ(USER-AGENT)%"),
            Map.entry("request_id", "%REQ(X-REQUEST-ID)%"),
            Map.entry("authority", "%REQ(:AUTHORITY)%"),
            Map.entry("upstream_host", "%UPSTREAM_HOST%"),
            Map.entry("upstream_cluster", "%UPSTREAM_CLUSTER%"),
            Map.entry("upstream_local_address", "%UPSTREAM_LOCAL_ADDRESS%"),
            Map.entry("downstream_local_address", "%DOWNSTREAM_LOCAL_ADDRESS%"),
            Map.entry("downstream_remote_address", "%DOWNSTREAM_REMOTE_ADDRESS%"),
            Map.entry("requested_server_name", "%REQUESTED_SERVER_NAME%"),
            Map.entry("upstream_transport_failure_reason", "%UPSTREAM_TRANSPORT_FAILURE_REASON%"));

    private AccessLogs() {}

    /** Returns the logs of a listener, which record only the connections that match no filter chain. */
    public static List<Message> forListeners(AccessLogsConfig config) {
        return config.enabled() && !config.disableListenerLogs()
                ? List.of(log("Consul Listener Log", config).with("filter.response_flag_filter.flags", List.of("NR")))
                : List.of();
    }

    /**
     * Returns the logs of TCP proxies and HTTP connection managers.
     *
     * @throws EncodingException if the JSON format is not an object
     * @throws UnavailableException if the format has an invalid command operator
     */
    public static List<Message> forFilters(AccessLogsConfig config) {
        return config.enabled() ? List.of(log("Consul Listener Filter Log", config)) : List.of();
    }

    /** Omits a log with an invalid command operator, with which Envoy would not start. The proxy's status reports it. */
    public static List<Message> forAdmin(AccessLogsConfig config) {
        try {
            return forFilters(config).stream().map(EnvoyJson::camelCase).toList();
        } catch (UnavailableException invalid) {
            return List.of();
        }
    }

    /** Returns the logs of the admin interface, each as JSON. */
    public static List<String> adminJson(AccessLogsConfig config) {
        return forAdmin(config).stream().map(EnvoyJson::write).toList();
    }

    private static Message log(String name, AccessLogsConfig config) {
        Message sink = switch (config.type()) {
            case "file" -> Message.any(LOGGERS + "file.v3.FileAccessLog").with("path", config.path());
            case "stderr" -> Message.any(LOGGERS + "stream.v3.StderrAccessLog");
            default -> Message.any(LOGGERS + "stream.v3.StdoutAccessLog");
        };
        return Message.of("name", name).with("typed_config", sink.with("log_format", format(config)));
    }

    private static Message format(AccessLogsConfig config) {
        if (!config.jsonFormat().isEmpty()) {
            Object json = UserJson.parseObject("AccessLogs.JSONFormat", config.jsonFormat());
            CommandOperators.require("AccessLogs.JSONFormat", json);
            return Message.of("json_format", json);
        }
        String text = config.textFormat();
        CommandOperators.require("AccessLogs.TextFormat", text);
        return text.isEmpty()
                ? Message.of("json_format", DEFAULT_FORMAT)
                : Message.of("text_format_source.inline_string", text.endsWith("\n") ? text : text + "\n");
    }
}
