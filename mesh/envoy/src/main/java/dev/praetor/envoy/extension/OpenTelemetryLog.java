package dev.praetor.envoy.extension;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.CommandOperators;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.common.FilterChains;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code builtin/otel-access-logging}: sends the access log of HTTP listeners to an OpenTelemetry collector. */
record OpenTelemetryLog(Direction direction, Message log) implements Patch {
    static Extension parse(Arguments arguments, Backends backends) {
        Direction direction = Direction.read(arguments, "ListenerType", "inbound");
        Arguments config = arguments.object("Config");
        Arguments service = config.object("GrpcService");
        Backends.Backend backend = backends.target(service.object("Target"), "local_access_log", true);
        CommandOperators.require("Config.Body", config.get("Body"));
        CommandOperators.require(
                "Config.Attributes", config.object("Attributes").members());
        Message common = Message.of(
                        "log_name", config.string("LogName", direction.name().toLowerCase(Locale.ROOT)))
                .with("grpc_service", Backends.grpcService(service, backend))
                .with("transport_api_version", "V3")
                .with("buffer_flush_interval", EnvoyRanges.positive(config.duration("BufferFlushInterval")))
                .with("buffer_size_bytes", Objects.requireNonNullElse(config.number("BufferSizeBytes"), 0L))
                .with("filter_state_objects_to_log", config.strings("FilterStateObjectsToLog"))
                .with("grpc_stream_retry_policy", Backends.retryPolicy(config.object("RetryPolicy")));
        Message log = ListenerOptions.filter(
                "envoy.access_loggers.open_telemetry",
                Message.any("envoy.extensions.access_loggers.open_telemetry.v3.OpenTelemetryAccessLogConfig")
                        .with("common_config", common)
                        .withIf(config.has("Body"), "body", value(config.get("Body")))
                        .with("attributes", pairs(config.object("Attributes").members()))
                        .with(
                                "resource_attributes",
                                pairs(config.object("ResourceAttributes").members())));
        Message checked = log.encode("envoy.config.accesslog.v3.AccessLog").decode();
        return new Extension(List.of(new OpenTelemetryLog(direction, checked)), backend.definition());
    }

    private static Message pairs(Map<String, Object> members) {
        return Message.of(
                "values",
                members.entrySet().stream()
                        .map(member -> Message.of("key", member.getKey()).with("value", value(member.getValue())))
                        .toList());
    }

    private static Message value(@Nullable Object value) {
        return switch (value) {
            case null -> Message.EMPTY;
            case Boolean _ -> Message.of("bool_value", value);
            case Integer _, Long _ -> Message.of("int_value", value);
            case Number _ -> Message.of("double_value", value);
            case List<?> list ->
                Message.of(
                        "array_value.values",
                        list.stream().map(OpenTelemetryLog::value).toList());
            case Map<?, ?> map ->
                Message.of("kvlist_value", pairs(Message.copyOf(map).fields()));
            default -> Message.of("string_value", value.toString());
        };
    }

    @Override
    public boolean appliesTo(ResourceKey key, Direction side) {
        return key.type() == ResourceType.LISTENER && side == direction;
    }

    @Override
    public Message apply(Message listener) {
        return FilterChains.map(
                listener,
                chain -> FilterChains.mapHttpManager(
                        chain,
                        manager -> manager.with(
                                "access_log", Lists.concat(manager.messages("access_log"), List.of(log)))));
    }
}
