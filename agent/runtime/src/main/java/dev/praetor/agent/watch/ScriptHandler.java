package dev.praetor.agent.watch;

import dev.praetor.base.go.GoExec;
import dev.praetor.base.process.ChildProcess;
import dev.praetor.base.process.ProcessStreams;
import dev.praetor.check.ProgramOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a watch's command with each result on standard input and logs its output. The next result waits until the
 * process exits. Blocks; owned by the watch's thread.
 */
final class ScriptHandler {

    /** The maximum handler output that is logged, in bytes. */
    static final int MAX_OUTPUT_BYTES = 4 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final Object displayCommand;
    private final List<String> command;

    /**
     * @param displayCommand the command as it appears in the log
     * @param command nothing runs if it is empty
     */
    ScriptHandler(Object displayCommand, List<String> command) {
        this.displayCommand = displayCommand;
        this.command = command;
    }

    /**
     * Runs the command and waits for it. If this thread is interrupted, the process continues, and the interruption is
     * reported once it has exited.
     */
    void deliver(String index, byte[] result) throws InterruptedException {
        Thread handler = Thread.ofVirtual().name("watch-handler").start(() -> run(index, result));
        try {
            handler.join();
        } catch (InterruptedException stopped) {
            handler.join();
            throw stopped;
        }
    }

    private void run(String index, byte[] result) {
        String output = command.isEmpty() ? "" : output(index, result);
        LOG.atDebug()
                .addKeyValue("watch_handler", displayCommand)
                .addKeyValue("output", output)
                .log("watch handler output");
    }

    private String output(String index, byte[] result) {
        byte[] line = Arrays.copyOf(result, result.length + 1);
        line[result.length] = '\n';
        ProgramOutput output = new ProgramOutput(MAX_OUTPUT_BYTES);
        ProcessStreams streams = new ProcessStreams.Piped(line, output);
        try (ChildProcess process = ChildProcess.start(command, Map.of("CONSUL_INDEX", index), streams)) {
            int status = process.await();
            if (status != 0) {
                failed(GoExec.exitText(status));
            }
        } catch (IOException cause) {
            failed(String.valueOf(cause.getMessage()));
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
        }
        return output.text();
    }

    private void failed(String error) {
        LOG.atError()
                .addKeyValue("watch_handler", displayCommand)
                .addKeyValue("error", error)
                .log("Failed to run watch handler");
    }
}
