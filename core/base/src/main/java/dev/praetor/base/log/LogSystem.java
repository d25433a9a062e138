package dev.praetor.base.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The loggers and log outputs of a process. Thread-safe.
 *
 * <p>Nothing is written until an output is added, so short commands stay quiet. A logger that is not named after one of
 * Praetor's modules ({@code agent…}, {@code connect…}) belongs to a library and logs under the module that uses the
 * library. Its errors stay errors, but its warnings become DEBUG lines because Praetor already reports their causes (an
 * unreachable peer, for example).
 */
public final class LogSystem implements ILoggerFactory {

    private final ConcurrentMap<String, ModuleLogger> loggers = new ConcurrentHashMap<>();
    private volatile LogOutputs outputs = LogOutputs.NONE;

    /** Returns this process's log system. Requires that SLF4J has loaded {@link LogProvider}. */
    public static LogSystem current() {
        return (LogSystem) LoggerFactory.getILoggerFactory();
    }

    @Override
    public Logger getLogger(String name) {
        return loggers.computeIfAbsent(name, key -> new ModuleLogger(key, this));
    }

    /** Adds an output that receives lines at {@code level} and above until the returned handle is closed. */
    public synchronized Attachment attach(Level level, LogFormat format, LogSink sink) {
        LogOutputs.Output output = new LogOutputs.Output(level, format, sink);
        outputs = outputs.with(output);
        return new Attachment(output);
    }

    LogOutputs outputs() {
        return outputs;
    }

    /** Flushes all outputs. */
    public void flush() {
        outputs.flush();
    }

    /** An output in use. */
    public final class Attachment implements AutoCloseable {

        @GuardedBy("LogSystem.this")
        private LogOutputs.Output output;

        private Attachment(LogOutputs.Output output) {
            this.output = output;
        }

        /** Changes the output's minimum level. */
        public void level(Level level) {
            synchronized (LogSystem.this) {
                LogOutputs.Output changed = new LogOutputs.Output(level, output.format(), output.sink());
                List<LogOutputs.Output> all = new ArrayList<>(outputs.all());
                all.replaceAll(each -> each.equals(output) ? changed : each);
                output = changed;
                outputs = LogOutputs.of(all);
            }
        }

        /** Detaches the output; the sink itself stays open. Idempotent. */
        @Override
        public void close() {
            synchronized (LogSystem.this) {
                outputs = outputs.without(output);
            }
        }
    }
}
