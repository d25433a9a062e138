package dev.praetor.cli.command.connect.envoy;

import dev.praetor.agent.start.ProcessSignal;
import dev.praetor.base.process.Programs;
import dev.praetor.base.process.TetheredProcess;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.process.CommandProcess;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.connect.EnvoyVersions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs an Envoy binary as a child process. */
record EnvoyProcess(String binary, Terminal terminal) {
    private static final Pattern VERSION = Pattern.compile("/([0-9]{1,4})\\.([0-9]{1,4})\\.[0-9]+");
    private static final List<String> SIGNALS = List.of("INT", "TERM", "HUP", "USR1");
    private static final List<String> HOT_RESTART_OPTIONS = List.of(
            "--restart-epoch",
            "--hot-restart-version",
            "--drain-time-s",
            "--parent-shutdown-time-s",
            "--disable-hot-restart");

    /** Rejects versions that are too old, and warns about untested ones. */
    void checkVersion() throws ClientException {
        String output;
        try {
            output = Programs.output(List.of(binary, "--version"));
        } catch (IOException e) {
            throw new ClientException("Couldn't get envoy version for compatibility check: " + e.getMessage());
        }
        Matcher version = VERSION.matcher(output);
        if (!version.find()) {
            throw new ClientException("Couldn't get envoy version for compatibility check: " + binary
                    + " --version printed no version. Use -ignore-envoy-compatibility to run it anyway.");
        }
        int major = Integer.parseInt(version.group(1));
        int minor = Integer.parseInt(version.group(2));
        String name = "Envoy version " + major + "." + minor + ".x";
        if (EnvoyVersions.isTooOld(major, minor)) {
            throw new ClientException(name + " is not supported. Upgrade to 1." + EnvoyVersions.OLDEST_ADMITTED
                    + " or later, or use -ignore-envoy-compatibility.");
        }
        if (major > 1 || minor > EnvoyVersions.NEWEST_TESTED) {
            terminal.error()
                    .println("Warning: " + name + " is newer than 1." + EnvoyVersions.NEWEST_TESTED
                            + ", the latest tested version.");
        }
    }

    /**
     * Runs Envoy until it exits, forwarding signals to it, and returns its exit code. If this process is killed, Envoy
     * is killed too, so that a supervisor can start another on the same ports.
     */
    int run(String bootstrap, List<String> arguments) throws ClientException {
        CompletableFuture<CommandProcess> started = new CompletableFuture<>();
        if (terminal.isProcess()) {
            for (String signal : SIGNALS) {
                ProcessSignal.handle(signal, () -> {
                    var _ = started.thenAccept(envoy -> envoy.signal(signal));
                });
            }
        }
        try (BootstrapPipe pipe = BootstrapPipe.create(terminal, bootstrap);
                CommandProcess envoy = CommandProcess.start(
                        terminal,
                        commandLine(pipe.path(), arguments),
                        false,
                        Map.of(),
                        new CommandProcess.Input.None());
                Closeable _ = TetheredProcess.watch(envoy.id())) {
            started.complete(envoy);
            return envoy.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        } catch (IOException e) {
            throw new ClientException("Failed to run Envoy: " + e.getMessage());
        }
    }

    /** Hot restart is off unless the user configures it, because two Envoys on one host would conflict over it. */
    private List<String> commandLine(Path bootstrap, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(binary, "--config-path", bootstrap.toString()));
        if (arguments.stream().noneMatch(argument -> HOT_RESTART_OPTIONS.contains(argument.split("[= ]", 2)[0]))) {
            command.add("--disable-hot-restart");
        }
        command.addAll(arguments);
        return command;
    }
}
