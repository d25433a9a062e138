package dev.praetor.envoy.extension;

import dev.praetor.envoy.type.Message;
import java.util.List;

/**
 * A validated extension.
 *
 * @param clusters the additional clusters that its filters use
 */
record Extension(List<Patch> patches, List<Message> clusters) {
    static Extension of(Patch patch) {
        return new Extension(List.of(patch), List.of());
    }
}
