package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ResourceReference;
import java.util.List;
import java.util.Map;

/** The services behind an API gateway by name, each with the routes that lead to it. */
public record BoundServices(Map<String, List<ResourceReference>> routes) {}
