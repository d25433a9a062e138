package dev.praetor.agent.config;

/**
 * Syslog settings ({@code enable_syslog}, {@code syslog_facility}; config.md section 6).
 *
 * @param enabled default false
 * @param facility uppercase and not yet validated, such as {@code KERN}, {@code USER}, {@code DAEMON} or {@code LOCAL0}
 *     to {@code LOCAL7}; default {@code LOCAL0}
 * @param name the syslog tag, {@code consul}
 */
public record SyslogSettings(boolean enabled, String facility, String name) {}
