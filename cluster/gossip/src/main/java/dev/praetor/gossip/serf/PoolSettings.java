package dev.praetor.gossip.serf;

import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.swim.MemberlistSettings;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The settings for opening a pool on the network.
 *
 * @param network {@code lan} or {@code wan}, used in metrics and thread names
 * @param bind the listen address for both packets and streams; port 0 picks a free port
 * @param memberlist must have the same name as {@code serf}; an advertised port of 0 means the listen port
 * @param keyring {@code null} if encryption is disabled; see {@link KeyringSetup}
 */
public record PoolSettings(
        String network,
        InetSocketAddress bind,
        MemberlistSettings memberlist,
        SerfSettings serf,
        @Nullable Keyring keyring) {}
