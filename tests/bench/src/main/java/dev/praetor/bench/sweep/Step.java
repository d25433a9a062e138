package dev.praetor.bench.sweep;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of a {@link Row}. Its strings may contain {@link Variables}.
 *
 * @param times how often the step runs: a number or a variable
 * @param retries whether the step is repeated until it succeeds
 * @param token the variable that holds the ACL token
 * @param expected text that the response must contain
 * @param variable the variable that receives the response, or empty
 * @param field the JSON field whose first value the variable receives instead, or empty
 */
record Step(
        Phase phase,
        String times,
        boolean retries,
        String agent,
        String token,
        Verb verb,
        String argument,
        String body,
        String expected,
        String variable,
        String field) {

    private static final Pattern SYNTAX = Pattern.compile(
            "(?:(?<phase>once|before) )?(?:x(?<times>\\S+) )?(?<retry>retry )?(?:@(?<agent>\\w+) )?(?:as"
                    + " (?<token>\\w+) )?(?<verb>[A-Z]+)(?: (?!=>)(?<argument>\\S+))?(?: (?![=-]>)(?<body>.*?))??(?: =>"
                    + " (?<expected>.*?))??(?: -> (?<variable>\\w+)(?:=(?<field>\\w+))?)?");

    enum Phase {
        ONCE,
        BEFORE,
        MEASURED
    }

    enum Verb {
        GET,
        PUT,
        POST,
        DELETE,
        GZIP,
        HTTPS,
        WATCH,
        DNS,
        NXDOMAIN,
        RUN,
        REPORT,
        FILE,
        START,
        RESTART,
        FILL,
        CONNECT,
        XDS,
        WAIT,
        USE
    }

    /**
     * Parses a line. Measured steps default to an application's token, and all others to the management token.
     *
     * @param inMacro whether the line belongs to a macro instead of a row
     * @throws IllegalArgumentException if the line is invalid
     */
    static Step parse(String line, boolean inMacro) {
        Matcher parts = SYNTAX.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("invalid step: " + line);
        }
        Phase phase = switch (part(parts, "phase", "")) {
            case "once" -> Phase.ONCE;
            case "before" -> Phase.BEFORE;
            default -> Phase.MEASURED;
        };
        return new Step(
                phase,
                part(parts, "times", "1"),
                parts.group("retry") != null,
                part(parts, "agent", "server"),
                part(parts, "token", phase == Phase.MEASURED && !inMacro ? "app" : "root"),
                Verb.valueOf(parts.group("verb")),
                part(parts, "argument", ""),
                part(parts, "body", ""),
                part(parts, "expected", ""),
                part(parts, "variable", ""),
                part(parts, "field", ""));
    }

    private static String part(Matcher parts, String name, String absent) {
        return Objects.requireNonNullElse(parts.group(name), absent);
    }
}
