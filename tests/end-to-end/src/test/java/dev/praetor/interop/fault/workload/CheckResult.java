package dev.praetor.interop.fault.workload;

import java.util.List;

/**
 * The result of checking a run.
 *
 * @param operations the number of operations checked
 * @param parts the number of key groups and locks
 * @param acknowledged the number of acknowledged keys verified at the end
 * @param undecided the number of parts for which the search gave up
 * @param violations the violations found
 * @param defaultReads the parts that are not linearizable once default-mode reads are included. This is allowed with
 *     several servers, because a partitioned leader may serve such reads until its lease expires
 * @param tally the counts of client operations
 */
public record CheckResult(
        int operations,
        int parts,
        int acknowledged,
        int undecided,
        List<String> violations,
        List<String> defaultReads,
        String tally) {

    /** Returns a printable summary. */
    public String report() {
        return """
            operations judged %d in %d parts, acknowledged keys looked for %d, undecided parts %d, violations %d
            with default reads not linearizable: %d parts
            %s
            """.formatted(operations, parts, acknowledged, undecided, violations.size(), defaultReads.size(), tally)
                + String.join("\n", violations);
    }
}
