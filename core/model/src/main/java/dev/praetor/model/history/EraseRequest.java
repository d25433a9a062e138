package dev.praetor.model.history;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/**
 * Erases past versions from every server's journal. Also the log command.
 *
 * @param kind the name of a {@link HistoryKind}; empty for keys
 */
@GoStruct("EraseRequest")
public record EraseRequest(
        String datacenter,
        @OmitEmpty String kind,
        NameFilter names,
        @Inline WriteRequest writeRequest) implements AddressedWrite {

    /** Erases the past values of keys. */
    public EraseRequest(String datacenter, NameFilter names, WriteRequest writeRequest) {
        this(datacenter, "", names, writeRequest);
    }

    /** Returns null if the kind is unknown or holds no secrets. */
    public @Nullable HistoryKind erasedKind() {
        HistoryKind parsed = kind.isEmpty() ? HistoryKind.KEY : HistoryKind.parse(kind);
        return parsed != null && parsed.mayHoldSecrets() ? parsed : null;
    }
}
