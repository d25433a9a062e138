package dev.praetor.agent.config;

import java.time.Duration;

/**
 * Health check settings (config.md section 5).
 *
 * @param updateInterval how long to defer syncing a change that affects only the output
 * @param outputMaxSize the output limit in bytes
 * @param scripts whether script checks are enabled
 * @param localScripts whether script checks from config files are enabled
 * @param deregisterIntervalMinimum default 1 min
 * @param reapInterval default 30 s
 */
public record ChecksConfig(
        Duration updateInterval,
        int outputMaxSize,
        boolean discardOutput,
        boolean scripts,
        boolean localScripts,
        Duration deregisterIntervalMinimum,
        Duration reapInterval) {}
