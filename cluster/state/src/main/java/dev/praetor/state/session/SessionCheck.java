package dev.praetor.state.session;

import dev.praetor.state.table.RowCodec;

/** Links a session to a check that it depends on. */
public record SessionCheck(String node, String checkId, String session) {

    static final RowCodec<SessionCheck> CODEC = RowCodec.of(
            (check, out) -> {
                out.string(check.node);
                out.string(check.checkId);
                out.string(check.session);
            },
            in -> new SessionCheck(in.string(), in.string(), in.string()));
}
