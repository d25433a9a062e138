package dev.praetor.cli;

import dev.praetor.base.go.GoQuote;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;

/** What a command talks to: its streams and its environment variables. */
public record Terminal(InputStream in, PrintStream out, PrintStream error, Map<String, String> environment) {

    /**
     * Whether these are the streams of this process: a child may then use them itself, and signals are meant for the command. Otherwise somebody runs the
     * command inside of a program.
     */
    @SuppressWarnings("ReferenceEquality") // the very stream
    public boolean isProcess() {
        return in == System.in;
    }

    /** Standard output for stored values and the output of other programs, which reach a terminal unchanged. {@link #out} escapes control characters there. */
    public PrintStream rawOut() {
        return out instanceof ScreenStream screen ? screen.raw() : out;
    }

    /** A name for a list. On a terminal, a name with control characters is quoted, so that a newline or tab in it cannot pass for another row or column. */
    public String listed(String name) {
        return out instanceof ScreenStream && name.chars().anyMatch(ScreenStream::isControl)
                ? GoQuote.quote(name)
                : name;
    }

    /** Whether the error stream ends on a screen; otherwise a program or a file takes it, byte by byte as Consul writes it. */
    public boolean showsErrors() {
        return isProcess() && Screen.showsErrors();
    }

    /**
     * An environment variable without the spaces and line ends around it, empty when it is not set. Files of variables that were saved on Windows give each
     * value a carriage return.
     */
    public String variable(String name) {
        return environment.getOrDefault(name, "").strip();
    }
}
