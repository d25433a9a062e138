package dev.praetor.model.replicas;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;

/**
 * One server's result in a comparison.
 *
 * @param status one of the constants
 * @param tables the tables that differ, sorted
 * @param reason why the server was not compared; otherwise empty
 */
@GoStruct("ReplicaResult")
public record ReplicaResult(
        @Key("ID") String id, String node, boolean voter, String status, List<String> tables, String reason) {
    public static final String AGREES = "agrees";

    /** The server differs from an agreeing majority of the voters. */
    public static final String DIFFERS = "differs";

    /** The server differs from another, and no majority shows which is right. */
    public static final String DISPUTED = "disputed";

    public static final String NOT_COMPARED = "not-compared";

    public boolean is(String expected) {
        return status.equals(expected);
    }
}
