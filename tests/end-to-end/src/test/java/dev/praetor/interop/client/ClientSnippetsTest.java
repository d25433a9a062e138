package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.grpc.PraetorResolver;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles every example in the Java client's documentation, and runs the examples in class-level Javadoc. */
@Tag("slow")
final class ClientSnippetsTest {

    private static final String BEGIN = "{@snippet lang = java :";

    private static final String ACLS =
            "acl { enabled = true, tokens { initial_management = \"" + SecuredAgent.ROOT_TOKEN + "\" } }";

    /** Declarations and setup that the examples assume. */
    private static final String PREAMBLE = """
        import dev.praetor.client.*;
        import dev.praetor.client.grpc.*;
        import io.grpc.ManagedChannel;
        import io.grpc.ManagedChannelBuilder;
        import io.grpc.NameResolverRegistry;
        import java.net.URI;
        import java.net.http.*;
        import java.nio.file.*;
        import java.time.*;
        import java.util.*;
        import java.util.concurrent.*;

        class Examples {
            interface Job { String run(); void next(long fence); }
            interface Warehouse { void store(String result, long fence); }
            interface Server { void serveUntilStopped(); }
            interface Jobs { boolean isRunning(); }
            interface Example { void run() throws Exception; }

            static PraetorClient client = PraetorClient.create();
            static HttpClient http = HttpClient.newHttpClient();
            static Key<Integer> visits = Key.json("app/visits", Integer.class);
            static Versioned<Integer> seen = new Versioned<>(visits, 0, 1);
            static Job job = new Job() {
                public String run() { return "done"; }
                public void next(long fence) {}
            };
            static Warehouse warehouse = (result, fence) -> {};
            static Server server = () -> {};
            static Jobs queue = () -> true;
            static void paint(String colour) {}
            static void connect(String host) {}
            static String readToken() { return ""; }

            static void run(String name, Example example) throws Exception {
                client.keys().put("app/owner", "me");
                client.keys().put(visits, 1);
                example.run();
                System.out.println("ran " + name);
            }

            public static void main(String[] arguments) throws Exception {
                int port = java.net.URI.create(System.getenv("CONSUL_HTTP_ADDR")).getPort();
                client.services().register(Service.named("orders").port(port));
        """;

    @TempDir
    private Path directory;

    /**
     * @param classLevel whether the example is in the class-level Javadoc
     */
    private record Example(String name, String code, boolean classLevel) {}

    @Test
    void examplesCompileAndRun() throws IOException, InterruptedException, URISyntaxException {
        List<Example> examples = examples();
        List<String> first =
                examples.stream().filter(Example::classLevel).map(Example::name).toList();
        assertThat(first)
                .doesNotHaveDuplicates()
                .contains("PraetorClient", "Keys", "Services", "Configuration", "Locks", "PraetorResolver");

        Path source = directory.resolve("Examples.java");
        Files.writeString(source, program(examples));
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-nowarn",
                        "-cp",
                        String.join(
                                ":", jar(PraetorClient.class), jar(PraetorResolver.class), jar(ManagedChannel.class)),
                        "-d",
                        directory.toString(),
                        source.toString());
        assertThat(status).isZero();

        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-hcl", ACLS))) {
            ProcessBuilder builder = new ProcessBuilder(
                            ProcessHandle.current().info().command().orElseThrow(),
                            "-cp",
                            System.getProperty("java.class.path") + ":" + directory,
                            "Examples")
                    .redirectErrorStream(true);
            builder.environment().putAll(agent.environment());
            builder.environment().put("CONSUL_HTTP_TOKEN", SecuredAgent.ROOT_TOKEN);
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            assertThat(output)
                    .contains(first.stream().map(name -> "ran " + name).toList());
        }
    }

    private static String jar(Class<?> from) throws URISyntaxException {
        return Path.of(from.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    private static String program(List<Example> examples) {
        StringBuilder methods = new StringBuilder();
        StringBuilder calls = new StringBuilder();
        int number = 0;
        for (Example example : examples) {
            String method = "example" + number++;
            methods.append("    // ")
                    .append(example.name)
                    .append("\n    static void ")
                    .append(method)
                    .append("() throws Exception {\n");
            methods.append(example.code).append("}\n");
            if (example.classLevel) {
                calls.append("        run(\"")
                        .append(example.name)
                        .append("\", Examples::")
                        .append(method)
                        .append(");\n");
            }
        }
        return PREAMBLE + calls + "        System.exit(0);\n    }\n" + methods + "}\n";
    }

    private static List<Example> examples() throws IOException {
        List<Example> examples = new ArrayList<>();
        for (String sources : List.of(
                "sdk/client/src/main/java/dev/praetor/client",
                "sdk/client-grpc/src/main/java/dev/praetor/client/grpc")) {
            try (Stream<Path> files = Files.list(Executable.root().resolve(sources))) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    examples.addAll(examplesIn(file));
                }
            }
        }
        try (Stream<Path> files = Files.list(Executable.root().resolve("docs/develop/java"))) {
            // The test library's ExamplesTest runs the examples of the page on testing.
            for (Path page : files.filter(file -> !file.endsWith("docs/develop/java/testing.md"))
                    .sorted()
                    .toList()) {
                examples.addAll(examplesOnPage(page));
            }
        }
        return examples;
    }

    private static List<Example> examplesOnPage(Path page) throws IOException {
        String[] parts = Files.readString(page).split("```java\n", -1);
        assertThat(parts).as("%s has an example", page).hasSizeGreaterThan(1);
        List<Example> examples = new ArrayList<>();
        for (int i = 1; i < parts.length; i++) {
            String code = parts[i].substring(0, parts[i].indexOf("```"));
            examples.add(new Example(page.getFileName() + ", " + i, code, false));
        }
        return examples;
    }

    private static List<Example> examplesIn(Path file) throws IOException {
        String name = file.getFileName().toString().replace(".java", "");
        String text = Files.readString(file);
        List<Example> examples = new ArrayList<>();
        int declaration = text.indexOf("\npublic ");
        for (int at = text.indexOf(BEGIN); at >= 0; at = text.indexOf(BEGIN, at + 1)) {
            examples.add(new Example(name, code(text.substring(at + BEGIN.length())), at < declaration));
        }
        assertThat(declaration < 0 || examples.stream().anyMatch(Example::classLevel))
                .as(name + " begins with an example")
                .isTrue();
        return examples;
    }

    /** Returns the code up to the snippet's closing brace. */
    private static String code(String text) {
        int open = 1;
        int end = 0;
        while (open > 0) {
            char next = text.charAt(end++);
            open += next == '{' ? 1 : next == '}' ? -1 : 0;
        }
        return text.substring(0, end - 1)
                .lines()
                .map(line -> line.replaceFirst("^\\s*\\* ?", ""))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
