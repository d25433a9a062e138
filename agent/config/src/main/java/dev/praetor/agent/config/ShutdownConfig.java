package dev.praetor.agent.config;

/**
 * Signal handling (config.md section 2).
 *
 * @param leaveOnTerminate whether SIGTERM triggers a graceful leave; by default only on clients
 * @param skipLeaveOnInterrupt whether SIGINT skips the graceful leave; by default on servers and in dev mode
 */
public record ShutdownConfig(boolean leaveOnTerminate, boolean skipLeaveOnInterrupt) {}
