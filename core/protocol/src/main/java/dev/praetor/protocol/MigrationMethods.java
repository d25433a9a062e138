package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.ACL;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.migration.MigrationRequest;
import dev.praetor.model.migration.MigrationRequestCodec;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.MigrationStatusCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;

/** The RPC methods for taking over a Consul datacenter. They need the same permission as restoring a snapshot. */
public final class MigrationMethods {

    /** Returns the progress, which only the leader knows. */
    public static final Method<DCSpecificRequest, MigrationStatus> STATUS = new Method<>(
            "Praetor.MigrationStatus",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.READ,
            Routing.sideEffectRead(),
            DCSpecificRequestCodec.INSTANCE,
            MigrationStatusCodec.INSTANCE);

    /** Takes over from Consul. Idempotent. */
    public static final Method<MigrationRequest, MigrationStatus> RUN = new Method<>(
            "Praetor.MigrationRun",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            MigrationRequestCodec.INSTANCE,
            MigrationStatusCodec.INSTANCE);

    /** Hands the datacenter back to Consul or, with {@code Keep}, resolves a conflict. Idempotent. */
    public static final Method<MigrationRequest, MigrationStatus> BACK = new Method<>(
            "Praetor.MigrationBack",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            MigrationRequestCodec.INSTANCE,
            MigrationStatusCodec.INSTANCE);

    private MigrationMethods() {}

    /** Returns whether a method is one of these, which Praetor's servers handle in every phase. */
    public static boolean includes(Method<?, ?> method) {
        return method.equals(STATUS) || method.equals(RUN) || method.equals(BACK);
    }
}
