package dev.praetor.base.log;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The outputs in use. Immutable.
 *
 * @param all in order of attachment
 * @param threshold the lowest level that any output wants, as {@link Level#toInt}; above all levels when there is none
 */
record LogOutputs(List<Output> all, int threshold) {

    static final LogOutputs NONE = new LogOutputs(List.of(), Integer.MAX_VALUE);

    /** A log destination with its minimum level and format. */
    record Output(Level level, LogFormat format, LogSink sink) {}

    static LogOutputs of(List<Output> all) {
        int threshold = Integer.MAX_VALUE;
        for (Output output : all) {
            threshold = Math.min(threshold, output.level().toInt());
        }
        return new LogOutputs(List.copyOf(all), threshold);
    }

    LogOutputs with(Output output) {
        List<Output> extended = new ArrayList<>(all);
        extended.add(output);
        return of(extended);
    }

    LogOutputs without(Output output) {
        List<Output> rest = new ArrayList<>(all);
        rest.remove(output);
        return of(rest);
    }

    /** Formats once per format and hands the line to every output that wants its level. */
    void write(LogLine line) {
        LogFormat lastFormat = null;
        byte @Nullable [] bytes = null;
        for (Output output : all) {
            if (line.level().toInt() < output.level().toInt()) {
                continue;
            }
            if (bytes == null || !output.format().equals(lastFormat)) {
                lastFormat = output.format();
                StringBuilder text = new StringBuilder(160);
                lastFormat.append(text, line);
                bytes = text.toString().getBytes(StandardCharsets.UTF_8);
            }
            output.sink().write(line.level(), bytes);
        }
    }

    void flush() {
        for (Output output : all) {
            output.sink().flush();
        }
    }
}
