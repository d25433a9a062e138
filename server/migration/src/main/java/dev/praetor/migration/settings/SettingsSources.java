package dev.praetor.migration.settings;

import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerMember;
import java.io.IOException;
import java.util.Map;

/** The settings that only the agent can read. Thread-safe. All methods but {@link #own} block. */
public interface SettingsSources {

    /** Returns the values that are in effect on this server. */
    Map<String, String> own();

    /** Returns whether a server port responds to a call without TLS, or closes the connection. */
    boolean acceptsPlaintext(ServerAddress server) throws IOException;

    /** Returns whether Consul's leader has peering enabled. */
    boolean consulHasPeering(String token) throws IOException;

    /** Returns the values in a Consul server's {@code /v1/agent/self}, or none if that cannot be read safely. */
    Map<String, String> reportedBy(ServerMember server, String token);
}
