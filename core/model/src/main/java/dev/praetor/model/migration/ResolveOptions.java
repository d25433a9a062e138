package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;

/**
 * The body of {@code PUT /v1/praetor/migration/resolve}.
 *
 * @param keep the side to put in charge: {@code consul} or {@code praetor}
 * @param acceptDataLoss confirms that the writes that only the other side has are lost
 */
@GoStruct("ResolveOptions")
public record ResolveOptions(String keep, boolean acceptDataLoss) {
    public static final String CONSUL = "consul";
    public static final String PRAETOR = "praetor";

    public static boolean isSide(String keep) {
        return keep.equals(CONSUL) || keep.equals(PRAETOR);
    }

    /** Returns the phase in which the chosen side is in charge. */
    public String phase() {
        return keep.equals(PRAETOR) ? MigrationRecord.ACTIVE : MigrationRecord.STANDBY;
    }
}
