package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@code file-system-certificate} entry, which refers to files on the gateway's host.
 *
 * @param certificate the certificate path
 * @param privateKey the key path
 */
@GoStruct("FileSystemCertificateConfigEntry")
public record FileSystemCertificateConfigEntry(
        String kind,
        String name,
        String certificate,
        String privateKey,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "file-system-certificate";

    public FileSystemCertificateConfigEntry {
        kind = KIND;
    }

    @Override
    public FileSystemCertificateConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return FileSystemCertificateConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
