package dev.praetor.cli.terminal;

import dev.praetor.base.go.GoQuote;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A command's standard streams and environment variables. */
public record Terminal(InputStream in, PrintStream out, PrintStream error, Map<String, String> environment) {

    /**
     * Whether the command uses this process's standard streams, as opposed to running inside another program. If so,
     * child processes can inherit the streams and the command handles signals.
     */
    @SuppressWarnings("ReferenceEquality") // identity comparison is intended
    public boolean isProcess() {
        return in == System.in;
    }

    /**
     * Standard output for stored values and the output of other programs, which reach a terminal unchanged.
     * {@link #out} escapes control characters there.
     */
    public PrintStream rawOut() {
        return out instanceof EscapingStream escaping ? escaping.raw() : out;
    }

    /**
     * Formats a name for a listing. On a terminal, a name with control characters is quoted, so that a newline or tab
     * in it cannot be mistaken for another row or column.
     */
    public String quoteForListing(String name) {
        return out instanceof EscapingStream && name.chars().anyMatch(EscapingStream::isControl)
                ? GoQuote.quote(name)
                : name;
    }

    /** Prints an error and returns exit code 1. */
    public int fail(@Nullable String message) {
        error.println(message);
        return 1;
    }

    /** Whether standard error is a terminal. If it is not, the output must match Consul's byte for byte. */
    public boolean isStderrTty() {
        return isProcess() && Tty.isStderrTty();
    }

    /**
     * Returns an environment variable without surrounding whitespace, or an empty string if it is not set. Environment
     * files saved on Windows leave a carriage return after each value.
     */
    public String variable(String name) {
        return environment.getOrDefault(name, "").strip();
    }
}
