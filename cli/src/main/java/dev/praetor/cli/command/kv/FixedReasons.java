package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoDuration;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.report.ConfigReport;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text that Praetor's own followers put into a report's reason. It never comes from a value, so {@link ValueMask}
 * spares it. A job reads the reports of older followers too, so add a phrase instead of rewording one.
 */
public final class FixedReasons {

    public static final String STOPPED = "the mirror stopped";
    public static final String RESTARTED = "the mirror restarted";
    public static final String CUT_OFF =
            "the mirror could not read the keys for " + GoDuration.format(Candidate.MAX_SILENCE);
    public static final String CANDIDATE_ENDED = "the candidate ended while -check or -reload was running";

    public static final String NO_STORED_VERSION =
            "there is no stored version to return to. Sync the first one without -canary.";
    public static final String NO_KEYS = "there are no keys under ";
    public static final String HIDDEN_KEYS = "ACLs hide keys under ";
    public static final String HIDDEN_KEYS_ADVICE = ". Use a token with key:read on all of them.";
    public static final String CANNOT_WRITE = "cannot write the files: ";
    public static final String NOT_A_FILE = " cannot be a file: ";
    public static final String NOT_A_FILE_ADVICE = " Rename or delete it.";

    /** The names of programs that a mirror may report. */
    public static final String PROGRAM = "[\\w./-]{1,200}";

    /** The start of a reason for a failed {@code -check} or {@code -reload}. */
    private static final String FAILED_COMMAND = "^-(?:check|reload)(?: \\(" + PROGRAM + "\\))?"
            + " (?:failed with exit code \\d{1,3}\\b|timed out after [\\d.hmsµn]+$|could not start: )";

    /** The Java client has no dependencies, so it has its own copies. */
    private static final Set<String> JAVA_CLIENT = Set.of(
            ": invalid value; see the application's log",
            ": a listener failed; see the application's log",
            " would revert to the default, and there are unknown keys");

    private static final Set<String> INTERRUPTIONS = Set.of(STOPPED, RESTARTED, CUT_OFF, CANDIDATE_ENDED);

    /** Matches only whole phrases, because sparing single words would reveal a value that is one of them. */
    static final Pattern PHRASE = Pattern.compile(Stream.of(
                    INTERRUPTIONS,
                    JAVA_CLIENT,
                    Set.of(
                            NO_STORED_VERSION,
                            NO_KEYS,
                            HIDDEN_KEYS,
                            HIDDEN_KEYS_ADVICE,
                            CANNOT_WRITE,
                            NOT_A_FILE,
                            NOT_A_FILE_ADVICE,
                            ConfigReport.NOT_RUNNING))
            .flatMap(Set::stream)
            .map(Pattern::quote)
            .collect(Collectors.joining("|", FAILED_COMMAND + "|^" + ConfigReport.NOT_READ + "|", "")));

    private FixedReasons() {}

    /** Returns whether a mirror has rejected a candidate only because it could not go on with the trial. */
    static boolean isInterruption(String reason) {
        return INTERRUPTIONS.contains(reason);
    }
}
