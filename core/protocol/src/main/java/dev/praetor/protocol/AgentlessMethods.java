package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.MESH;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;

import dev.praetor.model.agentless.CheckHeartbeat;
import dev.praetor.model.agentless.CheckHeartbeatCodec;
import dev.praetor.model.agentless.ClusterDeregistration;
import dev.praetor.model.agentless.ClusterDeregistrationCodec;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.agentless.ClusterRegistrationCodec;
import dev.praetor.model.agentless.OwnedInstanceRequest;
import dev.praetor.model.agentless.OwnedInstanceRequestCodec;
import dev.praetor.model.agentless.OwnedInstances;
import dev.praetor.model.agentless.OwnedInstancesCodec;
import dev.praetor.model.agentless.OwnedListRequest;
import dev.praetor.model.agentless.OwnedListRequestCodec;
import dev.praetor.model.wire.Codecs;

/**
 * The RPC methods behind the agent API of servers. A write returns false, and changes nothing, if the leader has
 * {@code agentless.agent_api} off or the instance or check does not exist.
 */
public final class AgentlessMethods {

    /** Registers an instance, adds checks to one, or enables its maintenance mode. */
    public static final Method<ClusterRegistration, Boolean> REGISTER = new Method<>(
            "Agentless.Register",
            PermissionRules.of(check(SERVICE, WRITE), check(MESH, WRITE)),
            RateClass.WRITE,
            Routing.ticketedWrite(),
            ClusterRegistrationCodec.INSTANCE,
            Codecs.BOOL);

    /** Deregisters an instance or a check. */
    public static final Method<ClusterDeregistration, Boolean> DEREGISTER = new Method<>(
            "Agentless.Deregister",
            PermissionRules.of(check(SERVICE, WRITE)),
            RateClass.WRITE,
            Routing.ticketedWrite(),
            ClusterDeregistrationCodec.INSTANCE,
            Codecs.BOOL);

    /** Receives a heartbeat. Only a change of status is written to the log. */
    public static final Method<CheckHeartbeat, Boolean> UPDATE = new Method<>(
            "Agentless.Update",
            PermissionRules.of(check(SERVICE, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            CheckHeartbeatCodec.INSTANCE,
            Codecs.BOOL);

    /** Reads one instance. Returns none if it does not exist. */
    public static final Method<OwnedInstanceRequest, OwnedInstances> GET = new Method<>(
            "Agentless.Get",
            PermissionRules.of(check(SERVICE, READ), check(NODE, READ)),
            RateClass.READ,
            Routing.read(),
            OwnedInstanceRequestCodec.INSTANCE,
            OwnedInstancesCodec.INSTANCE);

    /** Lists instances by ID. */
    public static final Method<OwnedListRequest, OwnedInstances> LIST = new Method<>(
            "Agentless.List",
            PermissionRules.of(filter(SERVICE), filter(NODE)),
            RateClass.READ,
            Routing.read(),
            OwnedListRequestCodec.INSTANCE,
            OwnedInstancesCodec.INSTANCE);

    private AgentlessMethods() {}
}
