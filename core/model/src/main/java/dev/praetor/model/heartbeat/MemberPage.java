package dev.praetor.model.heartbeat;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some of the members that a token can read.
 *
 * @param next the name after which the next page starts; empty on the last page
 * @param meta says only whether ACLs hid a member
 */
@GoStruct("MemberPage")
public record MemberPage(
        @Nullable List<ListedMember> members,
        String next,
        @Inline QueryMeta meta) {}
