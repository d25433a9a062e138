package dev.praetor.agent.config;

import java.time.Duration;

/**
 * Health check settings (config.md section 5).
 *
 * @param updateInterval how long to defer syncing a change that affects only the output; default 5 min
 * @param outputMaxSize the output limit in bytes; default 4096
 * @param discardOutput default false
 * @param scripts whether script checks are enabled; default false
 * @param localScripts whether script checks from config files are enabled; default false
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
