package dev.praetor.cli;

import dev.praetor.base.DeferredSetup;
import dev.praetor.base.process.JdkProcesses;
import dev.praetor.base.process.MessageLocale;
import dev.praetor.base.socket.JdkNetworking;
import dev.praetor.cli.terminal.EscapingStream;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.cli.terminal.Tty;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The entry point of the {@code praetor} binary. */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) {
        ProcessName.takeFromLauncher();
        configureJdk();
        if (needsSetupAtOnce(arguments)) {
            DeferredSetup.complete();
        }
        Terminal terminal = new Terminal(
                System.in,
                stream(FileDescriptor.out, 8192, Tty.isStdoutTty()),
                stream(FileDescriptor.err, 1024, Tty.isStderrTty()),
                System.getenv());
        int code = CommandLine.run(List.of(arguments), terminal);
        terminal.out().flush();
        terminal.error().flush();
        if (arguments.length > 0 && arguments[0].equals("agent")) {
            // Run shutdown hooks, which JVM tools need, for example to write a flight recording.
            System.exit(code);
        }
        // System.exit would set up a logger and run shutdown hooks, and a command needs neither.
        Runtime.getRuntime().halt(code);
    }

    /** Applies the settings of the whole JVM. The JDK reads each only once, so this must come first. */
    public static void configureJdk() {
        JdkProcesses.configure();
        MessageLocale.configure();
        DeferredSetup.defer(() -> {
            SecurityProviders.skipUnused();
            JdkNetworking.configure();
        });
    }

    /** These commands may run an agent or a cloud provider's library, or create a key before they read a certificate. */
    private static boolean needsSetupAtOnce(String[] arguments) {
        return switch (arguments.length == 0 ? "" : arguments[0]) {
            case "agent", "demo", "init", "join", "tls" -> true;
            case "snapshot" -> List.of(arguments).contains("agent");
            default -> false;
        };
    }

    private static PrintStream stream(FileDescriptor descriptor, int buffer, boolean isTty) {
        OutputStream out = new BufferedOutputStream(new FileOutputStream(descriptor), buffer);
        return isTty ? new EscapingStream(out) : new PrintStream(out, false, StandardCharsets.UTF_8);
    }
}
