package dev.praetor.cli.command.demo;

import dev.praetor.cli.client.ClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;

/** Waits for the cluster to reach a state. A failed request means that it has not done so yet. */
final class Polling {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration INTERVAL = Duration.ofMillis(200);

    interface Condition {
        /** Tests the condition. An {@link IOException} ends the wait. */
        boolean holds() throws ClientException, IOException;
    }

    private Polling() {}

    static boolean becomesTrue(Condition condition) throws IOException, InterruptedException {
        return becomesTrue(INTERVAL, condition);
    }

    static boolean becomesTrue(Duration interval, Condition condition) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!holds(condition)) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                return false;
            }
            Thread.sleep(interval);
        }
        return true;
    }

    /** Waits for a state that depends on some processes, and fails with their last output as soon as one exits. */
    static void await(String state, Collection<Workspace.Child> needed, Condition condition)
            throws IOException, InterruptedException {
        boolean reached = becomesTrue(() -> {
            for (Workspace.Child child : needed) {
                if (!child.process().isAlive()) {
                    throw new IOException(child.name() + " exited with code "
                            + child.process().exitValue() + ". Its last output:\n" + child.tail());
                }
            }
            return condition.holds();
        });
        if (!reached) {
            StringBuilder message = new StringBuilder("timed out waiting for " + state + ".");
            for (Workspace.Child child : needed) {
                message.append("\nThe last output of " + child.name() + ":\n" + child.tail());
            }
            throw new IOException(message.toString());
        }
    }

    private static boolean holds(Condition condition) throws IOException {
        try {
            return condition.holds();
        } catch (ClientException notYet) {
            return false;
        }
    }
}
