package dev.praetor.consensus.jraft.repair;

import java.io.IOException;

/**
 * A change to a member's files that an operator reviews before it is made.
 *
 * @param description says what changes and what could be lost
 */
public record RepairStep(String description, Change change) {
    /** Makes the change durably. */
    public interface Change {
        void apply() throws IOException;
    }
}
