package dev.praetor.agent.config;

/**
 * The owner, group and mode of the agent's Unix sockets (config.md section 2). As in Consul, they are validated only
 * when a socket is created.
 *
 * @param user a user name or ID; empty for the agent's user
 * @param group a group ID; empty for the agent's group
 * @param mode octal, such as {@code 0755}; empty to use the umask
 */
public record UnixSocketConfig(String user, String group, String mode) {}
