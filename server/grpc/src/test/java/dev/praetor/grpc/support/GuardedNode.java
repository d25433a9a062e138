package dev.praetor.grpc.support;

import dev.praetor.base.time.SleepingTimers;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.server.ServerNode;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.watch.WatchSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** A single server with ACLs enabled and a default policy of deny. */
public final class GuardedNode {

    /** The secret of the management token. */
    public static final String ROOT = "11111111-1111-1111-1111-111111111111";

    /** The node ID. */
    public static final String ID = "11111111-2222-3333-4444-555555555555";

    private GuardedNode() {}

    public static ServerNode start(SleepingTimers timers) {
        AclSettings acl = new AclSettings(
                true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1));
        ServerSettings settings = new ServerSettings(
                "dc1",
                PrimarySettings.forPrimary("dc1"),
                "server",
                ID,
                "127.0.0.1",
                8300,
                0,
                0,
                "1.21.4",
                null,
                true,
                0,
                1,
                ServerSettings.Snapshots.DEFAULT,
                AutopilotConfig.DEFAULT,
                acl,
                ServerTimings.DEFAULT,
                WatchSettings.DEFAULT,
                List.of(),
                ConnectSettings.DEFAULT,
                HistorySettings.IN_MEMORY);
        return ServerNode.start(settings, timers, (message, cause) -> {});
    }
}
