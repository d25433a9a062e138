package dev.praetor.interop.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.config.EntryKind;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.Method;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The scenarios of {@code growth/scenarios.txt}, and one for every method and config entry kind that it omits. */
final class Scenarios {

    private static final Pattern LINE = Pattern.compile("(\\S+)\\s*(\\{.*})?(?: (->|fails:) (.+))?");

    /**
     * One request.
     *
     * @param call an RPC method, or the kind of a config entry to write
     * @param variable receives the first ID in the response; may be empty
     * @param error a part of the error that the request gets without growth; empty if it is served
     */
    record Step(String call, Map<?, ?> template, String variable, String error) {

        Method<?, ?> method() {
            return EntryKind.of(call) == null
                    ? Objects.requireNonNull(AllMethods.find(call), call)
                    : ConfigMethods.APPLY;
        }

        Class<?> type() {
            EntryKind kind = EntryKind.of(call);
            return (kind == null ? method().requestCodec() : kind.codec())
                    .zero()
                    .getClass();
        }
    }

    /** Requests that build on each other. */
    record Scenario(String name, List<Step> steps) {

        List<RequestBuilder.Dimension> dimensions() {
            Map<String, RequestBuilder.Dimension> found = new TreeMap<>();
            steps.forEach(step -> RequestBuilder.dimensions(
                    step.type(),
                    step.template(),
                    step.call(),
                    dimension -> found.merge(
                            dimension.path(), dimension, (first, next) -> first.explicit() ? first : next)));
            return List.copyOf(found.values());
        }
    }

    private final Map<String, Map<?, ?>> defaults = new HashMap<>();
    private final List<Step> fixture = new ArrayList<>();
    private final List<Scenario> all = new ArrayList<>();

    Scenarios() {
        Map<String, List<Step>> sections = read();
        Set<String> omitted = new TreeSet<>(EntryKind.names());
        AllMethods.list().forEach(method -> omitted.add(method.name()));
        sections.forEach((name, steps) -> {
            switch (name) {
                case "defaults" -> steps.forEach(step -> defaults.put(step.call(), step.template()));
                case "fixture" -> fixture.addAll(steps);
                case "single" -> steps.forEach(step -> all.add(new Scenario(step.call(), List.of(step))));
                default -> all.add(new Scenario(name, steps));
            }
        });
        all.forEach(scenario -> scenario.steps().forEach(step -> omitted.remove(step.call())));
        omitted.forEach(call -> all.add(new Scenario(call, List.of(step(call)))));
    }

    Map<String, Map<?, ?>> defaults() {
        return defaults;
    }

    List<Step> fixture() {
        return fixture;
    }

    List<Scenario> all() {
        return all;
    }

    private static Map<String, List<Step>> read() {
        Map<String, List<Step>> sections = new LinkedHashMap<>();
        try (InputStream in = Objects.requireNonNull(Scenarios.class.getResourceAsStream("/growth/scenarios.txt"))) {
            List<Step> steps = new ArrayList<>();
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceAll("\n +", " ")
                    .lines()
                    .toList()) {
                if (line.startsWith("[")) {
                    steps = sections.computeIfAbsent(line.substring(1, line.length() - 1), _ -> new ArrayList<>());
                } else if (!line.isEmpty() && !line.startsWith("//")) {
                    steps.add(step(line));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sections;
    }

    private static Step step(String line) {
        Matcher parts = LINE.matcher(line);
        assertThat(parts.matches()).as(line).isTrue();
        String json = Objects.requireNonNullElse(parts.group(2), "{}").replaceAll("(\\w+): ", "\"$1\": ");
        Map<Object, Object> template = new HashMap<>((Map<?, ?>) Objects.requireNonNull(
                JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), Codecs.ANY, JsonMode.STRICT)));
        if (EntryKind.of(parts.group(1)) != null) {
            template.put("kind", parts.group(1));
        }
        return new Step(
                parts.group(1),
                template,
                "->".equals(parts.group(3)) ? parts.group(4) : "",
                "fails:".equals(parts.group(3)) ? parts.group(4) : "");
    }
}
