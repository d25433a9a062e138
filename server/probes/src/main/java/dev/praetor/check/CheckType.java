package dev.praetor.check;

import dev.praetor.model.wire.Alias;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * A check as defined inside a service, and the agent's internal representation of every check.
 *
 * @param checkId derived from the service ID if empty
 * @param status the initial status; if empty, critical or the previous status
 * @param serviceId accepted for compatibility and ignored, because the check belongs to the enclosing service
 */
@GoStruct(
        value = "CheckType",
        ownDecoder = true,
        droppedKeys = {"ProxyHTTP", "ProxyGRPC"},
        type = "struct { Interval interface {}; Timeout interface {}; TTL interface {}; DeregisterCriticalServiceAfter"
                + " interface {}; Args []string \"json:\\\"args\\\"\"; ScriptArgsSnake []string"
                + " \"json:\\\"script_args\\\"\"; DeregisterCriticalServiceAfterSnake interface {}"
                + " \"json:\\\"deregister_critical_service_after\\\"\"; DockerContainerIDSnake string"
                + " \"json:\\\"docker_container_id\\\"\"; TLSServerNameSnake string \"json:\\\"tls_server_name\\\"\";"
                + " TLSSkipVerifySnake bool \"json:\\\"tls_skip_verify\\\"\"; TCPUseTLSSnake bool"
                + " \"json:\\\"tcp_use_tls\\\"\"; GRPCUseTLSSnake bool \"json:\\\"grpc_use_tls\\\"\"; H2PingUseTLSSnake"
                + " bool \"json:\\\"h2ping_use_tls\\\"\"; ServiceID string \"json:\\\"ServiceID\\\"\"; ServiceIDSnake"
                + " string \"json:\\\"service_id\\\"\"; *structs.Alias }")
public record CheckType(
        @GoType("types.CheckID") @Key("CheckID") String checkId,
        String name,
        String status,
        String notes,
        boolean disableRedirects,
        @Key("ServiceID") @Alias("service_id") String serviceId,
        @Inline(inGo = false) Probe probe) {

    /** Returns whether no field is set, in which case this does not define a check. */
    @SuppressWarnings("ReferenceEquality") // the first equals generates code, which is a tenth of a command's CPU time
    public boolean isEmpty() {
        return this == CheckTypeCodec.ZERO
                || (probe.ttl().isZero() && probe.interval().isZero() && equals(CheckTypeCodec.ZERO));
    }
}
