package dev.praetor.protocol;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.heartbeat.RestartNotice;
import dev.praetor.model.heartbeat.RestartNoticeCodec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods of a planned restart. Each returns false if the notice does not name a live client agent. */
public final class RestartMethods {

    /** Opens the agent's restart window on the leader, which passes the notice to the other servers. */
    public static final Method<RestartNotice, Boolean> PLAN =
            declare("Praetor.PlanRestart", Routing.<RestartNotice>write().harmlessToRepeat());

    /** Opens the window on the receiving server. */
    public static final Method<RestartNotice, Boolean> EXPECT = declare(
            "Praetor.ExpectRestart",
            Routing.local(
                    RestartNotice::datacenter, notice -> notice.writeRequest().token()));

    private RestartMethods() {}

    private static Method<RestartNotice, Boolean> declare(String name, Routing<RestartNotice> routing) {
        return new Method<>(
                name,
                PermissionRules.of(PermissionRule.require(Resource.NODE, Access.WRITE, RestartNotice::node)),
                RateClass.EXEMPT,
                routing,
                RestartNoticeCodec.INSTANCE,
                Codecs.BOOL);
    }
}
