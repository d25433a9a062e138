package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.JsonSkip;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A connection to another cluster.
 *
 * @param state one of {@link #STATES}; {@code ACTIVE} and {@code FAILING} are derived from the stream when it is read
 * @param peerId the other cluster's ID for this peering; known only to the dialer
 * @param manualServerAddresses the token's external addresses, which the dialer prefers
 */
@GoStruct("api.Peering")
public record Peering(
        @Key("ID") String id,
        String name,
        @OmitEmpty @Nullable Instant deletedAt,
        @OmitEmpty @Nullable Map<String, String> meta,
        String state,
        @Key("PeerID") @OmitEmpty String peerId,
        @Key("PeerCAPems") @OmitEmpty @Nullable List<String> peerCaPems,
        @OmitEmpty String peerServerName,
        @OmitEmpty @Nullable List<String> peerServerAddresses,
        @JsonSkip @Nullable List<String> manualServerAddresses,
        StreamStatus streamStatus,
        @Unsigned long createIndex,
        @Unsigned long modifyIndex,
        RemoteInfo remote) {

    public static final String PENDING = "PENDING";
    public static final String ESTABLISHING = "ESTABLISHING";
    public static final String ACTIVE = "ACTIVE";
    public static final String FAILING = "FAILING";
    public static final String DELETING = "DELETING";
    public static final String TERMINATED = "TERMINATED";

    /** The states, in the order of their protobuf numbers. */
    public static final List<String> STATES =
            List.of("UNDEFINED", PENDING, ESTABLISHING, ACTIVE, FAILING, DELETING, TERMINATED);

    /** Returns whether neither side has deleted the peering. */
    public boolean isLive() {
        return !state.equals(DELETING) && !state.equals(TERMINATED);
    }

    /** Returns whether this cluster opens the stream. */
    public boolean dials() {
        return !dialAddresses().isEmpty();
    }

    /** Returns the addresses of the peer's servers or gateways; empty on the accepting side. */
    public List<String> dialAddresses() {
        return manualServerAddresses == null || manualServerAddresses.isEmpty()
                ? Objects.requireNonNullElse(peerServerAddresses, List.of())
                : manualServerAddresses;
    }

    /** Returns the name of a state's protobuf number. */
    public static String stateName(long number) {
        return STATES.get(number > 0 && number < STATES.size() ? (int) number : 0);
    }
}
