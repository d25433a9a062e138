package dev.praetor.model.acl;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A policy in a list response, without its rules. */
@GoStruct("ACLPolicyListStub")
public record ACLPolicyListStub(
        @Key("ID") String id,
        String name,
        String description,
        @Nullable List<String> datacenters,
        @Nullable Bytes hash,
        @Inline RaftIndex raftIndex) {}
