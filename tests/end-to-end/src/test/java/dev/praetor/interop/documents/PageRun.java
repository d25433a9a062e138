package dev.praetor.interop.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Runs all commands of a page and reports those that exit with a nonzero status or print unexpected output. */
final class PageRun {

    /** The longest page takes a few minutes on an idle machine. */
    private static final Duration LIMIT = Duration.ofMinutes(20);

    private PageRun() {}

    /**
     * @param directory the working directory, which may contain files that the commands use
     * @param matches compares the expected output with the actual output
     */
    static void check(String name, String page, Path directory, BiPredicate<String, String> matches)
            throws IOException, InterruptedException {
        run(line -> name + ":" + line, page, false, directory, matches, LIMIT);
    }

    /**
     * Runs pages of the manual. In the mode {@code cluster}, they run on a client agent of a cluster from {@code init}
     * and {@code join}, whose server is {@code s1}.
     */
    static void check(ManualRun run, Path directory) throws IOException, InterruptedException {
        boolean cluster = run.isOnCluster();
        if (cluster || run.pages().stream().anyMatch(page -> page.startsWith("docs/mesh/"))) {
            installEnvoy(directory);
        }
        run(run::locate, run.text(), cluster, directory, ExpectedOutput::matchesIgnoringNumbers, LIMIT);
    }

    /** Puts Envoy on the {@code PATH} of the page that runs in the directory. */
    static void installEnvoy(Path directory) throws IOException {
        Optional<Path> found = Stream.concat(
                        Stream.ofNullable(System.getenv("ENVOY_BINARY")).map(Path::of),
                        Stream.of(System.getenv("PATH").split(":", -1)).map(each -> Path.of(each, "envoy")))
                .filter(path -> Files.isRegularFile(path) && Files.isExecutable(path))
                .findFirst();
        Prerequisites.requireInstalled(found.isPresent(), "Envoy");
        Files.createSymbolicLink(
                Files.createDirectories(directory.resolve("bin")).resolve("envoy"),
                found.orElseThrow().toAbsolutePath());
    }

    static void run(
            IntFunction<String> location,
            String page,
            boolean cluster,
            Path directory,
            BiPredicate<String, String> matches,
            Duration limit)
            throws IOException, InterruptedException {
        assumeTrue(
                Terminal.isAvailable(),
                "the pages need namespaces of their own: run as root, with iproute2 and util-linux");
        List<Block> blocks = Stream.concat(
                        cluster ? Block.of("<!-- run: start_cluster -->").stream() : Stream.empty(),
                        Block.of(page).stream().filter(block -> block.appliesTo(cluster)))
                .toList();
        boolean oneMachine =
                !cluster && blocks.stream().allMatch(block -> block.machines().isEmpty());
        assumeTrue(
                oneMachine || Terminal.canCreateMachines(), "this page needs dpkg, overlay mounts and PID namespaces");
        Terminal terminal = oneMachine ? Terminal.local(directory) : Terminal.machines(directory);
        List<Block.Command> commands = new ArrayList<>();
        for (Block block : blocks) {
            if (block.machines().isEmpty()) {
                add(block, terminal, commands);
            } else {
                addOnMachines(block, terminal, commands);
            }
        }
        List<Terminal.Result> results = terminal.run(limit);
        List<String> problems = new ArrayList<>();
        for (int at = 0; at < commands.size(); at++) {
            Block.Command command = commands.get(at);
            Terminal.Result result = results.get(at);
            if (result.status() != 0 || !matches.test(command.expectedOutput(), result.output())) {
                problems.add("%s: $ %s\nexit %d, printed:\n%s\n"
                        .formatted(location.apply(command.line()), command.text(), result.status(), result.output()));
            }
        }
        assertThat(problems).as(() -> "\n" + String.join("\n", problems)).isEmpty();
    }

    private static void addOnMachines(Block block, Terminal terminal, List<Block.Command> commands) {
        String write =
                "cat >%s <<'END_OF_FILE'\n%s\nEND_OF_FILE".formatted(block.file(), String.join("\n", block.lines()));
        List<Block.Command> steps =
                block.isRunnable() ? block.commands() : List.of(new Block.Command(block.line(), write, ""));
        for (String machine : block.machines()) {
            for (Block.Command step : steps) {
                terminal.addOn(machine, step.text());
                commands.add(
                        new Block.Command(step.line(), "(on " + machine + ") " + step.text(), step.expectedOutput()));
            }
        }
    }

    private static void add(Block block, Terminal terminal, List<Block.Command> commands) throws IOException {
        if (!block.file().isEmpty()) {
            terminal.file(block.file(), String.join("\n", block.lines()) + "\n");
        }
        if (!block.isRunnable()) {
            return;
        }
        for (Block.Command command : block.commands()) {
            if (block.startsAgent()) {
                terminal.addAgent(command.text());
            } else {
                terminal.add(command.text());
            }
            commands.add(command);
        }
    }
}
