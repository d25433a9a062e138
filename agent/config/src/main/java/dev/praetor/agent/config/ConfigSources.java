package dev.praetor.agent.config;

import java.util.List;
import java.util.Map;

/**
 * The sources of a configuration.
 *
 * @param devMode {@code -dev}
 * @param listFlags list-valued flags as a tree of keys; applied before files
 * @param scalarFlags the other flags that map to keys; applied after files
 * @param paths files and directories in command-line order
 * @param format {@code hcl} or {@code json} for all files; empty to use their extensions
 * @param fragments the values of {@code -hcl}
 * @param warnings warnings from parsing the command line
 * @param hostName this machine's host name
 */
public record ConfigSources(
        boolean devMode,
        Map<String, Object> listFlags,
        Map<String, Object> scalarFlags,
        List<String> paths,
        String format,
        List<String> fragments,
        List<String> warnings,
        String hostName) {}
