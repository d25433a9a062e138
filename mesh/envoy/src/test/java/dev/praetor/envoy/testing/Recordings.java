package dev.praetor.envoy.testing;

import dev.praetor.base.json.JsonText;
import dev.praetor.base.json.JsonTree;
import dev.praetor.envoy.resource.ResourceType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scenarios in the test resources, and the configuration that Envoy received for them from Consul. Placeholders for
 * ports and directories are replaced with fixed values.
 */
public final class Recordings {

    public static final String TRUST_DOMAIN = "11111111-2222-3333-4444-555555555555.consul";

    private static final Path DIRECTORY = Path.of("src/test/resources/xds");
    /** A quoted placeholder becomes a number, unless it is a name. */
    private static final Pattern PORT =
            Pattern.compile("(?<!\\\\|name\": ?)\"port\\(([\\w.-]+)\\)\"|port\\(([\\w.-]+)\\)");

    private Recordings() {}

    public static List<String> names() {
        try (Stream<Path> files = Files.list(DIRECTORY.resolve("scenarios"))) {
            return files.map(file -> file.getFileName().toString().replace(".json", ""))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Map<String, Object> scenario(String name) {
        return read("scenarios/" + name + ".json");
    }

    /** Returns what each proxy had, by the proxy's name in the scenario. */
    public static Map<String, Object> proxies(String name) {
        return object(read("recordings/" + name + ".json").get("proxies"));
    }

    /** Returns a proxy's recorded resources of one type. Of secrets, only the names are recorded. */
    public static List<Map<String, Object>> resources(Object proxy, ResourceType type) {
        String section = switch (type) {
            case SECRET -> "secrets";
            case CLUSTER -> "clusters";
            case ENDPOINTS -> "endpoints";
            case LISTENER -> "listeners";
            case ROUTE -> "routes";
        };
        List<Map<String, Object>> recorded = objects(object(proxy).get(section));
        return type == ResourceType.SECRET
                ? recorded.stream()
                        .map(secret -> (Map<String, Object>) new HashMap<>(Map.of("name", secret.get("name"))))
                        .toList()
                : recorded;
    }

    /** Returns the port that stands for {@code port(NAME)}. */
    public static int port(String name) {
        return 10_000 + Math.floorMod(name.hashCode(), 50_000);
    }

    @SuppressWarnings("unchecked") // JSON objects have string keys
    public static Map<String, Object> object(Object json) {
        return json == null ? Map.of() : (Map<String, Object>) json;
    }

    public static List<Map<String, Object>> objects(Object json) {
        return json == null
                ? List.of()
                : ((List<?>) json).stream().map(Recordings::object).toList();
    }

    public static Map<String, Object> parse(String json) {
        return object(JsonTree.parse(json.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the JSON text of a tree of maps, lists and scalars. */
    public static String json(Object tree) {
        return switch (tree) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> json(entry.getKey()) + ":" + json(entry.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
            case List<?> list -> list.stream().map(Recordings::json).collect(Collectors.joining(",", "[", "]"));
            case String text -> {
                StringBuilder out = new StringBuilder();
                JsonText.quote(out, text);
                yield out.toString();
            }
            case null, default -> String.valueOf(tree);
        };
    }

    private static Map<String, Object> read(String file) {
        try {
            String text = Files.readString(DIRECTORY.resolve(file)).replace("dir()", "/run/mesh");
            return parse(PORT.matcher(text)
                    .replaceAll(match -> String.valueOf(port(match.group(match.group(1) == null ? 2 : 1)))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
