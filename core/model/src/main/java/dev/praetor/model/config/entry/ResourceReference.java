package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;

/**
 * A reference to another entry or to one of its listeners.
 *
 * @param sectionName the listener name; empty for the whole entry
 */
@GoStruct("ResourceReference")
public record ResourceReference(String kind, String name, String sectionName) {}
