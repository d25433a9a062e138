package dev.praetor.model.catalog;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * A named port of a service with several ports.
 *
 * @param isDefault whether this is the port for clients that do not select one by name
 */
@Filterable
@GoStruct("ServicePort")
public record ServicePort(
        String name, int port, @Key("Default") boolean isDefault) {}
