package dev.praetor.model.feature;

import dev.praetor.model.wire.GoStruct;

/**
 * A feature of a {@link ClusterVersion}.
 *
 * @param since the release that introduced it, or {@code unknown} if that is later than the responding server's
 */
@GoStruct("UsedFeature")
public record UsedFeature(String name, String since) {}
