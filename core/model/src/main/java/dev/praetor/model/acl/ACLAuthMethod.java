package dev.praetor.model.acl;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonFirst;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An auth method, which lets clients log in with credentials from another system.
 *
 * @param type {@code jwt}, {@code oidc}, {@code kubernetes} or {@code aws-iam}
 * @param maxTokenTtl the lifetime of its tokens; zero for no expiry
 * @param tokenLocality {@code local} or {@code global}; empty means local
 * @param tokenNameFormat the template for the names of its tokens; empty for unnamed tokens
 * @param config the type-specific configuration, as written
 */
@GoStruct(value = "ACLAuthMethod", ownDecoder = true)
public record ACLAuthMethod(
        String name,
        String type,
        @OmitEmpty String displayName,
        @OmitEmpty String description,

        @JsonFirst @Key("MaxTokenTTL") @OmitEmpty @DurationString
        Duration maxTokenTtl,

        @OmitEmpty String tokenLocality,
        @Addition(json = true) @OmitEmpty String tokenNameFormat,
        @Nullable Map<String, @Nullable Object> config,
        @Inline RaftIndex raftIndex) {

    /** The type of auth methods whose users sign in with a browser. */
    public static final String OIDC = "oidc";
}
