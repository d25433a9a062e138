package dev.praetor.spring;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/** The steps that restore the previous values if a change is rejected. Confined to the thread that applies it. */
final class UndoLog {

    private static final Log LOG = LogFactory.getLog(UndoLog.class);

    private final Deque<Runnable> steps = new ArrayDeque<>();

    /** Adds the inverse of a modification. Call this first, because the modification may fail halfway. */
    void add(Runnable step) {
        steps.addFirst(step);
    }

    /** Adds a step that reads the restored values, and therefore runs after all others. */
    void addFinal(Runnable step) {
        steps.addLast(step);
    }

    /** Runs every step, starting with the latest modification, and returns whether all succeeded. */
    boolean rollBack() {
        boolean complete = true;
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (RuntimeException | LinkageError failure) {
                LOG.debug("Cannot restore the previous configuration", failure);
                complete = false;
            }
        }
        return complete;
    }
}
