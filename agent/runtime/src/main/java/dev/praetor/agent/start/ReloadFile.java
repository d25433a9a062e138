package dev.praetor.agent.start;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.FileErrors;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns the result of a reload to the sender of SIGHUP, through the file that {@code PRAETOR_RELOAD_FILE} names.
 * Does nothing if the variable is unset. Not thread-safe.
 *
 * <p>The unit's {@code ExecReload} empties the file, sends the signal, and waits until the file says {@code ok} or
 * {@code failed}. Only a reload that began with an empty file writes its result, because an earlier one may have missed
 * the sender's changes. Without the file, the sender does not wait.
 *
 * <p>sd_notify(3) cannot fail a reload, and {@code praetor reload} needs a token. {@code praetor validate} does not know
 * the agent's flags, and would be a second JVM within the agent's memory limit.
 */
public final class ReloadFile {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final File file;

    private ReloadFile(File file) {
        this.file = file;
    }

    /** Creates the file, unless a sender is already waiting on it. */
    public static ReloadFile open(Map<String, String> environment) {
        String name = environment.getOrDefault("PRAETOR_RELOAD_FILE", "");
        ReloadFile result = new ReloadFile(new File(name));
        if (!name.isEmpty() && !result.file.exists()) {
            result.write(true);
        }
        return result;
    }

    /** Runs a reload, which returns whether it has succeeded. */
    public void report(BooleanSupplier reload) {
        boolean requested = file.isFile() && file.length() == 0;
        boolean succeeded = false;
        try {
            succeeded = reload.getAsBoolean();
        } finally {
            if (requested) {
                write(succeeded);
            }
        }
    }

    private void write(boolean succeeded) {
        try {
            DurableFile.replace(file.toPath(), succeeded ? "ok\n" : "failed\n");
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("error", FileErrors.reason(e))
                    .log("cannot report the result of reloads to the service manager");
            // Releases a waiting sender.
            var _ = file.delete();
        }
    }
}
