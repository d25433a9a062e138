package dev.praetor.model.config.entry;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonOnly;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The singleton {@code exported-services} entry, which lists the services visible to other clusters. */
@GoStruct("ExportedServicesConfigEntry")
public record ExportedServicesConfigEntry(
        @JsonOnly String kind,
        String name,
        @OmitEmpty @Nullable List<ExportedService> services,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "exported-services";

    public ExportedServicesConfigEntry {
        kind = KIND;
    }

    @Override
    public ExportedServicesConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return ExportedServicesConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
