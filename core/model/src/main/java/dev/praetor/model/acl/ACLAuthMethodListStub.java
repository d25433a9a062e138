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

/** An auth method in a list response, without its configuration. */
@GoStruct("ACLAuthMethodListStub")
public record ACLAuthMethodListStub(
        String name,
        String type,
        @OmitEmpty String displayName,
        @OmitEmpty String description,

        @JsonFirst @Key("MaxTokenTTL") @OmitEmpty @DurationString
        Duration maxTokenTtl,

        @OmitEmpty String tokenLocality,
        @Addition(json = true) @OmitEmpty String tokenNameFormat,
        @Inline RaftIndex raftIndex) {}
