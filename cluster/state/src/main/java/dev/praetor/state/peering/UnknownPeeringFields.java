package dev.praetor.state.peering;

import dev.praetor.model.wire.MsgpackException;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the protobuf fields of a peering's snapshot records that Praetor would drop. Pure. */
public final class UnknownPeeringFields {

    /** The partition, which is always the default, and the stream's status, which Consul computes on every read. */
    private static final Set<String> UNUSED_IN_PEERINGS = Set.of("3", "13");

    /** The partition. */
    private static final Set<String> UNUSED_IN_BUNDLES = Set.of("3");

    private UnknownPeeringFields() {}

    /**
     * Passes on the numbers of a message's non-empty unknown fields, as paths such as {@code 17.4}.
     *
     * @throws MsgpackException if the message is malformed
     */
    public static void find(RecordType type, byte[] message, Consumer<String> unknown) {
        switch (type) {
            case PEERING -> find(PeeringRecords.PEERINGS, UNUSED_IN_PEERINGS, message, unknown);
            case PEERING_TRUST_BUNDLE -> find(PeeringRecords.BUNDLES, UNUSED_IN_BUNDLES, message, unknown);
            case PEERING_SECRET -> find(PeeringRecords.SECRETS, Set.of(), message, unknown);
            default -> throw new IllegalArgumentException(type + " is not a record of a peering");
        }
    }

    private static void find(PeeringRecords<?> format, Set<String> unused, byte[] message, Consumer<String> unknown) {
        ProtoFields fields = new ProtoFields(message);
        Objects.requireNonNull(format.decoder().apply(fields));
        fields.forEachUnread(path -> {
            if (!unused.contains(path)) {
                unknown.accept(path);
            }
        });
    }
}
