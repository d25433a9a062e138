package dev.praetor.state.snapshot.format;

import org.jspecify.annotations.Nullable;

/**
 * Consul's snapshot record types, in the order in which they are written (wire-rpc.md section 8.2). Consul rejects any
 * other type, so this list changes only when Consul's does.
 */
public enum RecordType {
    SERVICE_VIRTUAL_IP(32, "ServiceVirtualIP"),
    FREE_VIRTUAL_IP(33, "FreeVirtualIP"),
    REGISTER(0, "Register"),
    COORDINATES(6, "CoordinateBatchUpdate"),
    SESSION(3, "Session"),
    ACL_TOKEN(17, "ACLToken"),
    ACL_POLICY(19, "ACLPolicy"),
    ACL_ROLE(23, "ACLRole"),
    ACL_BINDING_RULE(25, "ACLBindingRule"),
    ACL_AUTH_METHOD(27, "ACLAuthMethod"),
    KVS(2, "KVS"),
    TOMBSTONE(5, "Tombstone"),
    PREPARED_QUERY(7, "PreparedQuery"),
    AUTOPILOT(9, "Autopilot"),
    INTENTION(12, "Intention"),
    CONNECT_CA(13, "ConnectCA"),
    CONNECT_CA_PROVIDER_STATE(14, "ConnectCAProviderState"),
    CONNECT_CA_CONFIG(15, "ConnectCAConfig"),
    CONFIG_ENTRY(22, "ConfigEntry"),
    FEDERATION_STATE(30, "FederationState"),
    SYSTEM_METADATA(31, "SystemMetadata"),
    INDEX(16, "Index"),
    PEERING(35, "Peering"),
    PEERING_TRUST_BUNDLE(38, "PeeringTrustBundle"),
    PEERING_SECRET(40, "PeeringSecret"),
    RESOURCE(42, "Resource"),
    /** The chunks of large log entries in progress; always written empty. */
    CHUNKING_STATE(29, "ChunkingState");

    /** The first type number of Consul Enterprise. */
    private static final int ENTERPRISE = 64;

    private static final @Nullable RecordType[] BY_NUMBER = byNumber();

    private final int number;
    private final String displayName;

    RecordType(int number, String displayName) {
        this.number = number;
        this.displayName = displayName;
    }

    private static @Nullable RecordType[] byNumber() {
        @Nullable RecordType[] types = new RecordType[256];
        for (RecordType type : values()) {
            types[type.number] = type;
        }
        return types;
    }

    /** The byte before the record. */
    public int number() {
        return number;
    }

    /** The name that {@code snapshot inspect} and {@code snapshot decode} give it. */
    public String displayName() {
        return displayName;
    }

    /**
     * Returns the type with this number.
     *
     * @throws StateException with Consul's message if it is unknown
     */
    public static RecordType of(int number) throws StateException {
        RecordType type = BY_NUMBER[number & 0xff];
        if (type != null) {
            return type;
        }
        throw new StateException(
                number >= ENTERPRISE
                        ? "msg type <" + number + "> is a Consul Enterprise log entry. Consul CE cannot restore it"
                        : unrecognized(number));
    }

    /** Returns whether a type is neither listed here nor one of Consul Enterprise, and so may be a newer release's. */
    public static boolean isUnknown(int number) {
        return number < ENTERPRISE && BY_NUMBER[number] == null;
    }

    /** Returns Consul's message for an unknown type. */
    public static String unrecognized(int number) {
        return "Unrecognized msg type " + number;
    }
}
