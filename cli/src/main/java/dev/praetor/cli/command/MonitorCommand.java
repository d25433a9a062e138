package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.process.Interruption;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code monitor}: streams the agent's logs until the command is interrupted or the agent stops. */
public final class MonitorCommand implements Command {

    private final FlagSet commandFlags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final Setting<String> level =
            commandFlags.string("log-level", "INFO", "Minimum log level to stream: trace, debug, info, warn or err.");
    private final Setting<Boolean> json = commandFlags.bool("log-json", "Prints each log line as a JSON object.");
    private final ScopedRequests requests = ScopedRequests.forAgent(commandFlags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        ConsulClient agent = requests.connect(terminal);
        Target target = new Target("/v1/agent/monitor").with("loglevel", level.get());
        if (json.get()) {
            target.with("logjson", "true");
        }
        CompletableFuture<String> interruption = Interruption.of(terminal);
        CompletableFuture<Integer> streaming = new CompletableFuture<>();
        Thread.ofVirtual().name("monitor").start(() -> streaming.complete(stream(agent, target, terminal)));
        return interruption
                .thenApply(signal -> 0)
                .applyToEither(streaming, code -> code)
                .join();
    }

    private int stream(ConsulClient agent, Target target, Terminal terminal) {
        StartedStream log = new StartedStream(terminal.out());
        try {
            agent.get(target, log).requireSuccess();
        } catch (ClientException e) {
            if (!log.hasStarted()) {
                return terminal.fail("Error starting " + (json.get() ? "JSON " : "") + "monitor: " + e.getMessage());
            }
        }
        terminal.out().println("\nRemote side ended the monitor! Check that the agent is still running.");
        return 1;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor monitor [options]

              Streams the agent's logs until you press Ctrl-C. The log level can be more
              verbose than the one in the agent's configuration.\
            """);
    }
}
