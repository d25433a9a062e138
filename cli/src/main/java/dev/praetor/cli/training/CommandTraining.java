package dev.praetor.cli.training;

import dev.praetor.cli.CommandLine;
import dev.praetor.cli.Main;
import dev.praetor.cli.terminal.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the most common commands in one process while the JVM records the ahead-of-time cache for CLI commands. The
 * token and the TLS settings come from the environment, as for any command.
 */
public final class CommandTraining {

    static final List<String> COMMANDS = List.of(
            "version",
            "members",
            "info",
            "kv put training/command value",
            "kv get -detailed training/command",
            "kv get -recurse training/command",
            "kv get -keys training/command",
            "kv export training/command",
            "kv delete training/command",
            "services register -name=training-command",
            "services deregister -id=training-command",
            "catalog datacenters",
            "catalog nodes",
            "catalog services",
            "operator raft list-peers",
            "operator autopilot get-config",
            "acl token list",
            "config list -kind service-defaults",
            "intention list");

    private CommandTraining() {}

    /**
     * Exits with the status of the last command, which reads the key {@code training/key}.
     *
     * @param addresses the URLs to run the commands against
     */
    public static void main(String[] addresses) {
        Main.configureJdk();
        PrintStream discard = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        for (String address : addresses) {
            Map<String, String> environment = new HashMap<>(System.getenv());
            environment.put("CONSUL_HTTP_ADDR", address);
            Terminal terminal = new Terminal(InputStream.nullInputStream(), discard, discard, environment);
            for (String command : COMMANDS) {
                CommandLine.run(List.of(command.split(" ", -1)), terminal);
            }
        }
        Main.main(new String[] {"kv", "get", "training/key"});
    }
}
