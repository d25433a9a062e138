package dev.praetor.server.stored;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.doctor.Finding;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The problems that a check found. It keeps the first few of each severity, as short ASCII text. Not thread-safe. */
public final class Problems {
    private static final String CHECK = "objects";
    private static final int SHOWN = 7;
    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_REASON_LENGTH = 300;
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?");
    private static final Pattern UNPRINTABLE = Pattern.compile("[^!-~]+");

    private final Group blocking = new Group();
    private final Group warnings = new Group();

    Problems() {}

    /** Returns the subject of a problem, such as {@code policy "web"}. The name must not be a secret. */
    static String subject(String kind, String name) {
        return kind + " " + GoQuote.quoteAscii(shorten(name, MAX_NAME_LENGTH));
    }

    /** Hides the quoted strings in an error, because they may be credentials. */
    static String withoutValues(String error) {
        return QUOTED.matcher(error).replaceAll("\"...\"");
    }

    /** Adds an object that works in Consul, or may do so. */
    void block(String subject, String reason, String fix) {
        blocking.add(subject, reason, fix);
    }

    /** Adds an object that is equally broken in Consul, or that works differently. */
    void warn(String subject, String reason, String fix) {
        warnings.add(subject, reason, fix);
    }

    boolean blocks() {
        return blocking.count > 0;
    }

    int count() {
        return blocking.count + warnings.count;
    }

    /** Returns one result for the blocking problems and one for the warnings, or else a single success. */
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (blocking.count > 0) {
            findings.add(Finding.fail(CHECK, "Praetor cannot use " + blocking.objects(), blocking.fix()));
        }
        if (warnings.count > 0) {
            findings.add(Finding.warn(CHECK, "Review " + warnings.objects(), warnings.fix()));
        }
        return findings.isEmpty() ? List.of(Finding.ok(CHECK, "Praetor can use every stored object")) : findings;
    }

    /** Returns the problems and their fixes on one line, or an empty string. */
    public String summary() {
        return count() == 0
                ? ""
                : findings().stream()
                        .map(finding -> finding.message() + ". " + finding.fix())
                        .collect(Collectors.joining(". "));
    }

    private static String shorten(String text, int maxLength) {
        return text.length() > maxLength ? text.substring(0, maxLength) + "..." : text;
    }

    private static final class Group {
        private final List<String> shown = new ArrayList<>();
        private final Set<String> fixes = new LinkedHashSet<>();
        private int count;

        void add(String subject, String reason, String fix) {
            if (count++ < SHOWN) {
                String line =
                        UNPRINTABLE.matcher(shorten(reason, MAX_REASON_LENGTH)).replaceAll(" ");
                shown.add(subject + " (" + line.strip() + ")");
                fixes.add(fix);
            }
        }

        String objects() {
            return String.join("; ", shown) + (count > SHOWN ? "; and " + (count - SHOWN) + " more" : "");
        }

        String fix() {
            return String.join(". ", fixes);
        }
    }
}
