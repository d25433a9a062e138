package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member of either kind, as a server sees it.
 *
 * @param port its gossip port, or 0
 * @param status the number that gossip uses
 */
@GoStruct("ListedMember")
public record ListedMember(
        String name,
        String address,
        int port,
        @Nullable Map<String, String> tags,
        int status,
        int protocolMin,
        int protocolMax,
        int protocolCur,
        int delegateMin,
        int delegateMax,
        int delegateCur) {}
