package dev.praetor.interop.operations;

import java.util.Locale;

/** The kinds of steps. */
enum Kind {
    REGISTER_SERVICE(15),
    DEREGISTER_SERVICE(3),
    REGISTER_CHECK(6),
    DEREGISTER_CHECK(2),
    WRITE_SERVICE_FILE(12),
    DELETE_SERVICE_FILE(4),
    WRITE_CHECK_FILE(5),
    DELETE_CHECK_FILE(2),
    RELOAD(3),
    SET_HEALTH(14),
    SERVICE_MAINTENANCE(5),
    NODE_MAINTENANCE(3),
    REMOTE_MAINTENANCE(7),
    CREATE_SESSION(5),
    DESTROY_SESSION(1),
    ROTATE_AGENT_TOKEN(1),
    ROTATE_DEFAULT_TOKEN(3),
    ROTATE_REGISTRATION_TOKEN(1),
    ROTATE_DNS_TOKEN(1),
    ROTATE_RECOVERY_TOKEN(1),
    ROTATE_REPLICATION_TOKEN(1),
    ROTATE_SERVICE_TOKEN(3),
    ROTATE_OPERATOR_TOKEN(1),
    REJECTED_CALL(5),
    BROKEN_RELOAD(3),
    UNACCEPTABLE_SERVICE(4),
    FAILED_DISK_WRITE(1),
    SAVE_SNAPSHOT(3),
    RESTORE_SNAPSHOT(2),
    PLANNED_RESTART(1),
    STOP_AND_START(1),
    KILL(1),
    CHANGE_HOST_NAME(1);

    /** The relative frequency. Restarts are rare, because each takes as long as dozens of other steps. */
    final int weight;

    Kind(int weight) {
        this.weight = weight;
    }

    static Kind parse(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    boolean rotatesToken() {
        return name().startsWith("ROTATE_");
    }

    boolean restarts() {
        return this == PLANNED_RESTART || this == STOP_AND_START || this == KILL || this == CHANGE_HOST_NAME;
    }

    /** Returns the name under {@code acl.tokens} of the token that this step rotates, or an empty string. */
    String tokenSetting() {
        return switch (this) {
            case ROTATE_AGENT_TOKEN -> "agent";
            case ROTATE_DEFAULT_TOKEN -> "default";
            case ROTATE_REGISTRATION_TOKEN -> "config_file_service_registration";
            case ROTATE_DNS_TOKEN -> "dns";
            case ROTATE_RECOVERY_TOKEN -> "agent_recovery";
            case ROTATE_REPLICATION_TOKEN -> "replication";
            default -> "";
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
