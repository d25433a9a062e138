package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A server as the LAN pool shows it.
 *
 * @param address its IP address
 * @param port its gossip port; the {@code port} tag has its server port
 */
@GoStruct("AdvertisedServer")
public record AdvertisedServer(
        String name, String address, int port, @Nullable Map<String, String> tags, boolean alive) {}
