package dev.praetor.cli.format;

import dev.praetor.model.doctor.Finding;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints the findings of {@code doctor} and {@code migrate check}. */
public final class FindingReport {
    /** The exit code after a failed check, or if the checks cannot run. */
    public static final int FAILED = 2;

    private FindingReport() {}

    /** Prints a JSON tree of findings, and returns the exit code for the worst one. */
    public static int print(@Nullable Object report, boolean json, PrintStream out) {
        List<Map<String, @Nullable Object>> findings = Fields.objects(report);
        if (json) {
            out.println(IndentedJson.text(report, "    "));
        } else {
            findings.forEach(finding -> printLines(finding, out));
        }
        return findings.stream()
                .mapToInt(finding -> Finding.severity(Fields.text(finding, "Level")))
                .max()
                .orElse(FAILED);
    }

    private static void printLines(Map<String, @Nullable Object> finding, PrintStream out) {
        out.println("%-5s %-13s %s"
                .formatted(Fields.text(finding, "Level"), Fields.text(finding, "ID"), Fields.text(finding, "Message")));
        String fix = Fields.text(finding, "Fix");
        if (!fix.isEmpty()) {
            out.println(" ".repeat(20) + "Fix: " + fix);
        }
    }
}
