package dev.praetor.cli.command.exec;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
        Map<String, Object> job = new LinkedHashMap<>();
        Fields.putIfSet(job, "Command", command);
        if (!arguments.isEmpty()) {
            job.put("Args", arguments);
        }
        Fields.putIfSet(job, "Script", Base64.getEncoder().encodeToString(script));
        job.put("Wait", timeout.toNanos());
        return IndentedJson.compact(job);
    }
}
