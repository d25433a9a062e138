package dev.praetor.interop.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Runs all commands of a page and reports those that exit with a nonzero status or print unexpected output. */
final class PageRun {

    private PageRun() {}

    /**
     * @param directory the working directory, which may contain files that the commands use
     * @param matches compares the expected output with the actual output
     */
    static void check(String name, String page, Path directory, BiPredicate<String, String> matches)
            throws IOException, InterruptedException {
        assumeTrue(
                Terminal.isAvailable(),
                "the pages need namespaces of their own: run as root, with iproute2 and util-linux");
        List<Block> blocks = Block.of(page);
        boolean oneMachine = blocks.stream().allMatch(block -> block.machines().isEmpty());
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
        List<Terminal.Result> results = terminal.run();
        List<String> problems = new ArrayList<>();
        for (int at = 0; at < commands.size(); at++) {
            Block.Command command = commands.get(at);
            Terminal.Result result = results.get(at);
            if (result.status() != 0 || !matches.test(command.expectedOutput(), result.output())) {
                problems.add("%s:%d: $ %s\nexit %d, printed:\n%s\n"
                        .formatted(name, command.line(), command.text(), result.status(), result.output()));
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
