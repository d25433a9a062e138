package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The main sources of the agent and the modules below it, by class name. */
final class AgentSources {

    private static final Path ROOT = Executable.root();
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final Set<String> OTHER_MODULES = Set.of("cli", "examples", "packaging", "sdk", "tests", "tools");

    record Source(String className, Path file) {

        String simpleName() {
            return className.substring(className.lastIndexOf('.') + 1);
        }

        /** Returns the code as if the formatter had not wrapped any line. */
        String code() {
            try {
                return Files.readString(file)
                        .replaceAll("\\s+", " ")
                        .replace("( ", "(")
                        .replace(" .", ".");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private final List<Source> sources = new ArrayList<>();

    AgentSources() throws IOException {
        addModule(ROOT);
    }

    /** Also includes the commands. */
    static AgentSources withCommands() throws IOException {
        AgentSources sources = new AgentSources();
        sources.addModule(ROOT.resolve("cli"));
        return sources;
    }

    List<Source> all() {
        return sources;
    }

    /** Returns a class by the end of its qualified name, such as {@code Hcl} or {@code filter.Parser}. */
    Source named(String name) {
        List<Source> found = sources.stream()
                .filter(source -> source.className().endsWith("." + name))
                .toList();
        assertThat(found).as("classes named %s", name).hasSize(1);
        return found.getFirst();
    }

    private void addModule(Path module) throws IOException {
        Path java = module.resolve("src/main/java");
        if (Files.isDirectory(java)) {
            try (Stream<Path> files = Files.walk(java)) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(file -> {
                    String name = java.relativize(file).toString().replace(".java", "");
                    sources.add(new Source(name.replace('/', '.'), file));
                });
            }
        }
        Matcher child = MODULE.matcher(Files.readString(module.resolve("pom.xml")));
        while (child.find()) {
            Path directory = module.resolve(child.group(1));
            if (OTHER_MODULES.stream().map(ROOT::resolve).noneMatch(directory::startsWith)) {
                addModule(directory);
            }
        }
    }
}
