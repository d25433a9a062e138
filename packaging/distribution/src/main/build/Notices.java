import dev.praetor.base.json.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes THIRD-PARTY.md and a CycloneDX SBOM for the runtime dependencies that Maven and npm resolved. Fails if the
 * table of libraries does not list one of them.
 *
 * <p>Arguments: the page with that table, the output of {@code dependency:list}, {@code package-lock.json}, Praetor's
 * version and the output directory.
 */
final class Notices {

    private static final Pattern LIBRARY = Pattern.compile("(?m)^\\| .+ \\| `(.+)` \\| (\\S+) \\|$");

    /** Matches {@code group:artifact:type[:classifier]:version:scope}. */
    private static final Pattern ARTIFACT =
            Pattern.compile("([\\w.-]+):([\\w.-]+):[\\w.-]+(?::([\\w.-]+))?:([^:\\s]+):(?:compile|runtime)");

    private final String page;
    private final List<Component> components = new ArrayList<>();

    private record Component(String name, String version, String url, String license) {

        String row() {
            return "| `%s` | %s |\n".formatted(url, license);
        }

        String json(String type) {
            return """
                {"type": "%s", "name": "%s", "version": "%s", "purl": "%s", "licenses": [{"license": {"id": "%s"}}]}\
                """.formatted(type, name, version, url, license);
        }
    }

    private Notices(String page) {
        this.page = page;
    }

    public static void main(String[] arguments) throws IOException {
        Notices notices = new Notices(Files.readString(Path.of(arguments[0])));
        notices.addMaven(Path.of(arguments[1]));
        notices.addNpm(Path.of(arguments[2]));
        notices.write(arguments[3], Path.of(arguments[4]));
    }

    private void addMaven(Path list) throws IOException {
        ARTIFACT.matcher(Files.readString(list)).results().forEach(artifact -> {
            String qualifiers = artifact.group(3) == null ? "" : "?classifier=" + artifact.group(3);
            add("maven/" + artifact.group(1), artifact.group(2), artifact.group(4), qualifiers);
        });
        if (components.isEmpty()) {
            throw new IllegalStateException("found no dependencies in " + list);
        }
    }

    private void addNpm(Path lockFile) throws IOException {
        Map<?, ?> lock = (Map<?, ?>) JsonTree.parse(Files.readAllBytes(lockFile));
        ((Map<?, ?>) lock.get("packages")).forEach((path, value) -> {
            Map<?, ?> entry = (Map<?, ?>) value;
            // The empty path is the web UI itself.
            if (!path.equals("") && !entry.containsKey("dev")) {
                add("npm", path.toString().replaceFirst(".*node_modules/", ""), (String) entry.get("version"), "");
            }
        });
    }

    private void add(String namespace, String name, String version, String qualifiers) {
        String path = namespace + "/" + name;
        String license = LIBRARY.matcher(page)
                .results()
                .filter(row -> row.group(1).equals(path) || row.group(1).equals(namespace + "/*"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        path + " is not listed in THIRD-PARTY.md; review its license and add a row"))
                .group(2);
        String url = "pkg:" + path.replace("@", "%40") + "@" + version + qualifiers;
        components.add(new Component(name, version, url, license));
    }

    private void write(String version, Path directory) throws IOException {
        components.sort(Comparator.comparing(Component::url));
        String rows = components.stream().map(Component::row).collect(Collectors.joining());
        Files.writeString(
                directory.resolve("THIRD-PARTY.md"),
                page + "\n## Versions\n\n| Package | License |\n|---|---|\n" + rows);

        Component praetor = new Component("praetor", version, "pkg:maven/dev.praetor/praetor@" + version, "Apache-2.0");
        String libraries = components.stream().map(each -> each.json("library")).collect(Collectors.joining(",\n    "));
        Files.writeString(directory.resolve("sbom.cdx.json"), """
            {
              "bomFormat": "CycloneDX",
              "specVersion": "1.6",
              "version": 1,
              "metadata": {"component": %s},
              "components": [
                %s
              ]
            }
            """.formatted(praetor.json("application"), libraries));
    }
}
