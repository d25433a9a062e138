package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.system.SystemMetadata;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the secret that Consul's servers keep for their own requests, as Consul does. They use it to request the
 * certificate for dialing peers. A server that started without one would reject peers for up to a minute after the
 * handback. Only servers with the {@code migration} setting accept it.
 */
record ConsulServerToken(TokenResolver stored, Supplier<StateSnapshot> state) implements TokenResolver {
    static final String KEY = "server-management-token";

    private static final Permissions PERMISSIONS = new Permissions(Permissions.UNLIMITED.authorizer(), KEY);

    @Override
    public Permissions of(String token) {
        return matches(token) ? PERMISSIONS : stored.of(token);
    }

    @Override
    public @Nullable Reply<Permissions> resolveAsync(String token) {
        return matches(token) ? null : stored.resolveAsync(token);
    }

    private boolean matches(String token) {
        SystemMetadataEntry secret = token.isEmpty() ? null : SystemMetadata.get(state.get(), KEY);
        return secret != null
                && MessageDigest.isEqual(
                        token.getBytes(StandardCharsets.UTF_8), secret.value().getBytes(StandardCharsets.UTF_8));
    }
}
