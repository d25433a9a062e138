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

/** A {@code sameness-group} entry, a Consul Enterprise feature. It is parsed only so that it can be rejected. */
@GoStruct("SamenessGroupConfigEntry")
public record SamenessGroupConfigEntry(
        @JsonOnly String kind,
        String name,
        @OmitEmpty boolean defaultForFailover,
        @OmitEmpty boolean includeLocal,
        @Nullable List<SamenessGroupMember> members,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "sameness-group";

    public SamenessGroupConfigEntry {
        kind = KIND;
    }

    @Override
    public SamenessGroupConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return SamenessGroupConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
