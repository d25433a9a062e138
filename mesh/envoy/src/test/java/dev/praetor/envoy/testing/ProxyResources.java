package dev.praetor.envoy.testing;

import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.UserJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A sidecar's resources as trees, for assertions. */
public final class ProxyResources {

    private final Evaluator evaluator;
    private final Manifest manifest;

    public ProxyResources(Scenario scenario, String proxyId) {
        evaluator = scenario.evaluator();
        manifest = evaluator.get(new ProxyKey(Scenario.NODE, proxyId));
    }

    public Manifest manifest() {
        return manifest;
    }

    public List<String> problems() {
        return manifest.problems().stream().map(Manifest.Problem::message).toList();
    }

    /** Returns the first resource of a type whose name starts with the prefix. */
    public Resource resource(ResourceType type, String prefix) {
        return evaluator.get(manifest.resources(type).values().stream()
                .filter(key -> key.name().startsWith(prefix))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "no " + prefix + " in " + manifest.resources(type).keySet())));
    }

    public Message tree(ResourceType type, String prefix) {
        return resource(type, prefix).decode();
    }

    /** Returns the resources of a type by name, each as sorted {@code path = value} lines. */
    public Map<String, List<String>> lines(ResourceType type) {
        Map<String, List<String>> resources = new TreeMap<>();
        manifest.resources(type)
                .forEach((name, key) ->
                        resources.put(name, flatten(evaluator.get(key).decode())));
        return resources;
    }

    /** Returns recorded resources in the form of {@link #lines}, with {@link Hardening} applied. */
    public static Map<String, List<String>> recordedLines(Object proxy, ResourceType type) {
        Map<String, List<String>> resources = new TreeMap<>();
        for (Map<String, Object> recorded : Recordings.resources(proxy, type)) {
            Message tree = UserJson.parse("recording", Recordings.json(recorded), type.messageType());
            resources.put(
                    tree.string(type == ResourceType.ENDPOINTS ? "cluster_name" : "name"),
                    flatten(type == ResourceType.LISTENER ? Hardening.listener(tree) : tree));
        }
        return resources;
    }

    private static List<String> flatten(Message tree) {
        List<String> lines = new ArrayList<>();
        flatten("", tree, lines);
        return lines;
    }

    private static String mask(String text) {
        if (!text.startsWith("-----BEGIN ")) {
            return text;
        }
        return text.contains("PRIVATE KEY") ? "[redacted]" : "<certificate>";
    }

    /** Recordings mask certificates and keys together with their final newline. */
    private static void flatten(String path, Object value, List<String> lines) {
        switch (value) {
            case Message message -> flatten(path, message.fields(), lines);
            case Map<?, ?> map
            when !map.isEmpty() -> map.forEach((key, member) -> flatten(path + "." + key, member, lines));
            case List<?> list ->
                IntStream.range(0, list.size()).forEach(i -> flatten(path + "[" + i + "]", list.get(i), lines));
            case String text
            when path.endsWith(".inline_string") -> lines.add(path + " = " + mask(text.stripTrailing()));
            case null, default -> lines.add(path + " = " + value);
        }
    }
}
