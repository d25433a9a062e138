package dev.praetor.model.config.chain;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@code service-splitter} entry, which splits traffic by weight. */
@GoStruct("ServiceSplitterConfigEntry")
public record ServiceSplitterConfigEntry(
        String kind,
        String name,
        @Nullable List<ServiceSplit> splits,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "service-splitter";

    public ServiceSplitterConfigEntry {
        kind = KIND;
    }

    @Override
    public ServiceSplitterConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return ServiceSplitterConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
