package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An {@code inline-certificate} entry, with a PEM certificate and key for API gateways. */
@GoStruct("InlineCertificateConfigEntry")
public record InlineCertificateConfigEntry(
        String kind,
        String name,
        String certificate,
        String privateKey,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "inline-certificate";

    public InlineCertificateConfigEntry {
        kind = KIND;
    }

    @Override
    public InlineCertificateConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return InlineCertificateConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }

    /** Omits the private key. */
    @Override
    public String toString() {
        return "InlineCertificateConfigEntry[name=" + name + "]";
    }
}
