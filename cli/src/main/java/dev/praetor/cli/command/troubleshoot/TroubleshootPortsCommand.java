package dev.praetor.cli.command.troubleshoot;

import dev.praetor.base.go.GoHosts;
import dev.praetor.base.socket.Dial;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code troubleshoot ports}: tests whether a host accepts TCP connections on an agent's ports. */
public final class TroubleshootPortsCommand implements Command {

    private static final String DEFAULT_PORTS = "8600,8500,8501,8502,8503,8301,8302,8300";
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int MAX_PORT = 65_535;

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final Setting<String> host = flags.string("host", "", "The host to connect to. Required.");
    private final Setting<String> ports =
            flags.string("ports", "", "The ports to test, separated by commas. Defaults to " + DEFAULT_PORTS + ".");
    private final ReportFormat format = ReportFormat.extension(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        CommandSetup.parseWithRepeatedError(arguments, flags, terminal);
        if (host.get().isEmpty()) {
            return terminal.fail("-host is required.");
        }
        List<Integer> numbers = new ArrayList<>();
        for (String port : (ports.get().isEmpty() ? DEFAULT_PORTS : ports.get()).split(",", -1)) {
            int number = port.strip().matches("[0-9]{1,5}") ? Integer.parseInt(port.strip()) : 0;
            if (number < 1 || number > MAX_PORT) {
                return terminal.fail("Invalid port \"" + port + "\" in -ports: expected 1 to " + MAX_PORT + ".");
            }
            numbers.add(number);
        }
        if (format.isJson()) {
            format.printJson(
                    numbers.stream()
                            .map(port -> new TreeMap<>(Map.of("Host", host.get(), "Port", port, "Open", isOpen(port))))
                            .toList(),
                    terminal);
            return 0;
        }
        for (int port : numbers) {
            String state = isOpen(port) ? "open." : "closed, unreachable, or the connection timed out.";
            terminal.out().println("TCP: Port " + port + " on " + host.get() + " is " + state);
        }
        return 0;
    }

    private boolean isOpen(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(Dial.destination(GoHosts.lookup(host.get(), port)), TIMEOUT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor troubleshoot ports [options]

              Tests whether a host accepts TCP connections, by default on an agent's
              standard ports. Does not test UDP, which gossip and DNS also use.

                  $ praetor troubleshoot ports -host 10.0.0.5 -ports 8300,8301\
            """, new FlagSet(), flags);
    }
}
