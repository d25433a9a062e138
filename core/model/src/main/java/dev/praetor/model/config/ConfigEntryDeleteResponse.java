package dev.praetor.model.config;

import dev.praetor.model.wire.GoStruct;

/**
 * The result of a deletion.
 *
 * @param deleted false if the check-and-set index did not match; true otherwise, even if the entry did not exist
 */
@GoStruct("ConfigEntryDeleteResponse")
public record ConfigEntryDeleteResponse(boolean deleted) {}
