package dev.praetor.envoy.input;

import dev.praetor.model.catalog.ExposePath;
import java.util.List;

/**
 * The checks that an agent runs through a proxy.
 *
 * @param paths one for each check, with {@code parsedFromCheck} set
 * @param agentAddress the agent's advertised LAN address, from which the checks may come besides loopback
 */
public record ExposedChecks(List<ExposePath> paths, String agentAddress) {}
