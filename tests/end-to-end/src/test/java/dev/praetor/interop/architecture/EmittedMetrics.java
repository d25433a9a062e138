package dev.praetor.interop.architecture;

import dev.praetor.gossip.swim.MemberlistObserver;
import dev.praetor.interop.architecture.AgentSources.Source;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.MethodMetrics;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.modules.StateModules;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds every metric that the code creates. It reads the sources, because many metrics appear only after a failure. */
final class EmittedMetrics {

    /** The calls whose next argument names a metric, by type: those of the registry, then its wrappers. */
    private static final Map<String, String> CALLS = Map.of(
            "gauge", "\\.(?:gauge|gaugeFamily|restrictedGauge)\\(|new Reading\\((?=\"host)|new GaugeValue\\(",
            "counter",
                    "\\.counter\\(|named::increment,"
                            + " |(?:metrics|named\\(\\))\\.increment\\(|DualCounter\\.of\\(metrics, | count\\((?=\"serf)",
            "sample",
                    "[mM]etrics(?:\\(\\))?\\.sample\\(|named::add, |named\\(\\)\\.add\\(\\w+, |\\bsample\\((?=\"serf)");

    private static final String ARGUMENT = "((?:\\(\\)|[^,)])++)";

    private final AgentSources sources;

    EmittedMetrics(AgentSources sources) {
        this.sources = sources;
    }

    /** Returns the type of each metric, by name. */
    Map<String, String> types() {
        Map<String, String> types = new TreeMap<>();
        for (Source source : sources.all()) {
            String code = source.code();
            if (code.contains("etrics") && !isOutput(source)) {
                CALLS.forEach((type, call) -> matches(code, "(?:" + call + ")" + ARGUMENT)
                        .flatMap(expression -> names(source, expression))
                        .forEach(name -> types.put(name, type)));
            }
        }
        // Both sides share GrpcTelemetry, but only servers report streams to it.
        types.keySet().removeIf(name -> name.startsWith("grpc.client.stream"));
        return types;
    }

    /** Whether a class writes metrics out, with methods that are named like those of the registry. */
    private static boolean isOutput(Source source) {
        return List.of("Metrics", "PrometheusText", "Sinks").contains(source.simpleName());
    }

    private Stream<String> names(Source source, String expression) {
        return switch (source.simpleName() + " " + expression) {
            // The insides of the wrappers in CALLS.
            case "SerfMetrics name",
                    "CacheTelemetry name",
                    "CacheTelemetry \"consul.\" + name",
                    "HostTelemetry reading.name()" -> Stream.empty();
            default -> concatenations(source, expression);
        };
    }

    private Stream<String> concatenations(Source source, String expression) {
        Stream<String> names = Stream.of("");
        for (String operand : expression.split(" \\+ ", -1)) {
            List<String> values = operand.startsWith("\"")
                    ? List.of(operand.replace("\"", ""))
                    : values(source, operand).toList();
            names = names.flatMap(start -> values.stream().map(start::concat));
        }
        return names;
    }

    /** Returns the possible values of a variable part of a name. */
    private Stream<String> values(Source source, String variable) {
        String key = source.simpleName() + " " + variable;
        return switch (key) {
            case "AclTelemetry operation" -> matchesInPackage(".sync.", "blocked\\(\"[^\"]+\", \"([^\"]+)\"");
            case "CacheTelemetry type" -> ofMethods(MethodMetrics::cacheType);
            case "CatalogTelemetry family" ->
                ofMethods(MethodMetrics::serviceQueries)
                        .flatMap(prefix -> Stream.of(prefix + ".service", prefix + ".connect"));
            case "GrpcTelemetry prefix" -> Stream.of("grpc.client.", "grpc.server.");
            case "GrpcTelemetry name" -> matches(source.code(), "new OpenCount\\(\"(\\w+)\"");
            case "HostSample time" -> Stream.of("user", "system", "idle", "iowait");
            case "HttpTelemetry METRIC" -> matches(source.code(), "METRIC = \"([^\"]+)\"");
            case "LeaderTelemetry work.metric()" ->
                Stream.of(LeaderObserver.Work.values()).map(LeaderObserver.Work::metric);
            case "LeaderTelemetry kind" -> matchesInPackage(".replication.", "metric\\(\\) \\{ return \"([^\"]+)\"");
            case "LogTelemetry type.metric()" ->
                StateModules.SCHEMA.commands().stream().map(CommandType::metric);
            case "MemberlistMetrics counter.metric()" ->
                Stream.of(MemberlistObserver.Counter.values()).map(MemberlistObserver.Counter::metric);
            case "MemberlistMetrics distribution.metric()" ->
                Stream.of(MemberlistObserver.Distribution.values()).map(MemberlistObserver.Distribution::metric);
            case "ApiTelemetry name" -> ofMethods(MethodMetrics::clientCounter);
            case "CallTelemetry timer" -> ofMethods(MethodMetrics::timer);
            case "SerfMetrics name" -> Stream.of("NAME");
            default -> throw new AssertionError("A metric name is computed; add a case for \"" + key + "\"");
        };
    }

    private static Stream<String> ofMethods(Function<MethodMetrics, @Nullable String> part) {
        return AllMethods.list().stream()
                .map(method -> part.apply(method.metrics()))
                .filter(Objects::nonNull);
    }

    private Stream<String> matchesInPackage(String packagePart, String regex) {
        return sources.all().stream()
                .filter(source -> source.className().contains(packagePart))
                .flatMap(source -> matches(source.code(), regex));
    }

    private static Stream<String> matches(String code, String regex) {
        return Pattern.compile(regex).matcher(code).results().map(match -> match.group(1));
    }
}
