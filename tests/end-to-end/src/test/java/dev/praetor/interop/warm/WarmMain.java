package dev.praetor.interop.warm;

import dev.praetor.base.DeferredSetup;
import dev.praetor.cli.CommandLine;
import dev.praetor.cli.Main;
import dev.praetor.cli.terminal.Terminal;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The main class of a {@link WarmJvm}. Runs each {@link Invocation} from standard input, and prints its exit status. */
final class WarmMain {

    private WarmMain() {}

    public static void main(String[] arguments) {
        Main.configureJdk();
        DeferredSetup.complete();
        // While an agent runs, nothing would notice that the input has closed.
        ProcessHandle test = ProcessHandle.current().parent().orElseThrow();
        Thread.ofPlatform().daemon().start(() -> {
            test.onExit().join();
            halt();
        });
        DataInputStream input = new DataInputStream(System.in);
        try {
            while (true) {
                System.out.println(run(Invocation.read(input)));
            }
        } catch (IOException | RuntimeException | Error failure) {
            System.err.println("the warm JVM is exiting");
            failure.printStackTrace(System.err);
            halt();
        }
    }

    private static int run(Invocation invocation) throws IOException {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.putAll(invocation.environment());
        try (InputStream in = new FileInputStream(invocation.in().toFile());
                PrintStream out = append(invocation.out());
                PrintStream error = append(invocation.error())) {
            return CommandLine.run(invocation.arguments(), new Terminal(in, out, error, environment));
        }
    }

    private static PrintStream append(Path file) throws IOException {
        return new PrintStream(
                new BufferedOutputStream(new FileOutputStream(file.toFile(), true)), false, StandardCharsets.UTF_8);
    }

    private static void halt() {
        Runtime.getRuntime().halt(1);
    }
}
