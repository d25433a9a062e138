package dev.praetor.base;

/** The Consul release that clients see. {@link Build} has Praetor's own version. */
public final class Version {

    /** The Consul release that Praetor is compatible with. */
    public static final String RELEASE = "1.21.4";

    /** A placeholder in the format of Consul's revision. */
    public static final String REVISION = "00000000";

    /** A placeholder in the format of Consul's build date, RFC 3339. */
    public static final String BUILD_DATE = "1970-01-01T00:00:01Z";

    /** The default protocol version, followed by the oldest and newest supported. */
    public static final int PROTOCOL = 2;

    public static final int PROTOCOL_MINIMUM = 2;

    public static final int PROTOCOL_MAXIMUM = 3;

    private Version() {}
}
