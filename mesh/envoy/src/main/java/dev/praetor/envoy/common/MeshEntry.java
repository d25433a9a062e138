package dev.praetor.envoy.common;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.model.config.entry.MeshConfigEntry;
import java.util.Optional;

/** Reads the {@code mesh} config entry. */
public final class MeshEntry {

    private MeshEntry() {}

    public static Optional<MeshConfigEntry> read(Reader reader) {
        return reader.get(Input.Entry.MESH).map(MeshConfigEntry.class::cast);
    }
}
