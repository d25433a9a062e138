package dev.praetor.agent.config;

import java.time.Duration;

/**
 * Logging and PID file settings (config.md section 6).
 *
 * @param level validated at startup
 * @param json whether to log JSON objects
 * @param file an additional log file, or a directory with a trailing slash; empty for none
 * @param rotateBytes 0 for no size limit
 * @param rotateDuration 0 for one day
 * @param rotateMaxFiles 0 keeps all files, a negative number keeps none
 * @param pidFile empty for none
 */
public record LoggingConfig(
        String level,
        boolean json,
        String file,
        long rotateBytes,
        Duration rotateDuration,
        int rotateMaxFiles,
        String pidFile) {}
