package dev.praetor.cli.command.exec;

import dev.praetor.base.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/**
 * The job that nodes read from the KV store. Exactly one of {@code command}, {@code arguments} and {@code script} is
 * set.
 *
 * @param command a shell command line, or empty
 * @param arguments a program and its arguments
 * @param script the contents of a script
 * @param timeout how long the caller waits between responses
 */
record JobSpec(String command, List<String> arguments, byte[] script, Duration timeout) {

    boolean isEmpty() {
        return command.isEmpty() && arguments.isEmpty() && script.length == 0;
    }

    byte[] encode() {
        StringBuilder out = new StringBuilder("{");
        if (!command.isEmpty()) {
            out.append("\"Command\":");
            JsonText.quote(out, command);
            out.append(',');
        }
        if (!arguments.isEmpty()) {
            out.append("\"Args\":");
            char separator = '[';
            for (String argument : arguments) {
                JsonText.quote(out.append(separator), argument);
                separator = ',';
            }
            out.append("],");
        }
        if (script.length > 0) {
            out.append("\"Script\":\"")
                    .append(Base64.getEncoder().encodeToString(script))
                    .append("\",");
        }
        return out.append("\"Wait\":")
                .append(timeout.toNanos())
                .append('}')
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }
}
