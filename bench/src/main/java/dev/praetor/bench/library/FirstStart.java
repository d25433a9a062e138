package dev.praetor.bench.library;

import dev.praetor.testing.PraetorServer;

/**
 * Starts a test server in a new JVM and prints the time in microseconds. A build with one test class pays this cost.
 */
public final class FirstStart {

    private FirstStart() {}

    public static void main(String[] arguments) {
        long started = System.nanoTime();
        try (PraetorServer server = PraetorServer.create()) {
            server.start();
            System.out.println((System.nanoTime() - started) / 1000);
        }
    }
}
