package dev.praetor.interop.fault.check;

import java.util.List;
import java.util.Locale;

/** Formats a {@link Verdict} as a human-readable report. */
public final class Report {

    private static final int MAX_LINES = 60;

    private Report() {}

    public static <I, O> String of(Verdict<I, O> verdict) {
        return switch (verdict) {
            case Verdict.Linearizable<I, O> _ -> "linearizable\n";
            case Verdict.Undecided<I, O> undecided ->
                "UNDECIDED: part %s with %d operations, given up after %d states%n"
                        .formatted(undecided.part(), undecided.operations(), undecided.states());
            case Verdict.Violation<I, O> violation -> formatViolation(violation);
        };
    }

    private static <I, O> String formatViolation(Verdict.Violation<I, O> violation) {
        long originNanos = violation.counterexample().stream()
                .mapToLong(Operation::callNanos)
                .min()
                .orElse(0);
        StringBuilder text = new StringBuilder("NOT LINEARIZABLE: part ")
                .append(violation.part())
                .append("; no order explains these responses (milliseconds from the first call):\n");
        appendLines(text, violation.counterexample(), originNanos);
        text.append("the longest order found places, in this order:\n");
        appendLines(text, violation.longestOrder(), originNanos);
        return text.toString();
    }

    private static <I, O> void appendLines(StringBuilder text, List<Operation<I, O>> operations, long originNanos) {
        operations.stream().limit(MAX_LINES).forEach(operation -> text.append(line(operation, originNanos)));
        if (operations.size() > MAX_LINES) {
            text.append("  and ").append(operations.size() - MAX_LINES).append(" more\n");
        }
    }

    private static <I, O> String line(Operation<I, O> operation, long originNanos) {
        String end = operation.completed() ? millis(operation.returnNanos() - originNanos) : "(never)";
        return "  %12s to %12s  client %2d  %s -> %s%n"
                .formatted(
                        millis(operation.callNanos() - originNanos),
                        end,
                        operation.client(),
                        operation.input(),
                        operation.completed() ? operation.output() : "no response");
    }

    private static String millis(long nanos) {
        return String.format(Locale.ROOT, "%.3f", nanos / 1e6);
    }
}
