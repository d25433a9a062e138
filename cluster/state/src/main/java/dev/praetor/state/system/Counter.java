package dev.praetor.state.system;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.RowCodec;

/** A named number in the state. */
public record Counter(String name, @Unsigned long value) {

    /** The index up to which key tombstones have been reaped. */
    public static final String KEYS_FLOOR = "keys-floor";

    /** When a service last lost its last instance. */
    public static final String SERVICE_EXTINCTION = "service-extinction";

    /** When a node was last removed. */
    public static final String NODE_EXTINCTION = "node-extinction";

    /** The index up to which the marks of deleted subjects have been reaped. */
    public static final String MARKS_FLOOR = "marks-floor";

    /** When a protect threshold was last set, changed or removed. */
    public static final String THRESHOLD_CHANGE = "protect-threshold-change";

    /** The index of the ACL bootstrap. Consul's index table uses the same name. */
    public static final String ACL_BOOTSTRAP = "acl-token-bootstrap";

    static final RowCodec<Counter> CODEC = RowCodec.of(
            (counter, out) -> {
                out.string(counter.name);
                out.uint64(counter.value);
            },
            in -> new Counter(in.string(), in.uint64()));
}
