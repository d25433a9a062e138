package dev.praetor.cli.training;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.GoHosts;
import dev.praetor.cli.CommandLine;
import dev.praetor.cli.Main;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the commands in {@code commands.txt} in one process while the JVM records the ahead-of-time cache for commands. The
 * agent's address, the token and the TLS settings come from the environment, as for any command.
 */
public final class CommandTraining {

    private CommandTraining() {}

    /**
     * Exits with the status of a final read. Other commands may fail on a busy machine, which only leaves some classes
     * out of the cache.
     *
     * @param arguments the agent's process ID, its HTTPS URL, and a directory for the commands' files
     */
    public static void main(String[] arguments) throws ClientException, IOException, InterruptedException {
        Main.configureJdk();
        // With this process's own streams, a command also sets up its signal handlers and child processes.
        Terminal terminal = new Terminal(System.in, System.out, System.err, System.getenv());
        Training.awaitLeader(Training.client(terminal.variable("CONSUL_HTTP_ADDR")), Long.parseLong(arguments[0]));
        // The agent's address is a literal, but a user's is often a name.
        GoHosts.lookup("localhost", 0);
        for (String line : Table.read("commands.txt")) {
            if (line.startsWith(">")) {
                String[] parts = line.split(" ", 3);
                Path file = Path.of(arguments[2], parts[1]);
                Files.createDirectories(file.getParent());
                DurableFile.replace(file, parts[2]);
            } else {
                List<String> words = Stream.of(line.split(" ", -1))
                        .map(word -> word.replace("$https", arguments[1]).replace("$dir", arguments[2]))
                        .toList();
                CommandLine.run(words, terminal);
            }
        }
        Main.main(new String[] {"kv", "get", "training/key"});
    }
}
