package dev.praetor.migration.plan;

/** Disables one safeguard, by changing the state machine's messages or their responses. */
enum Defect {
    NONE,
    COPY_BEFORE_CUT,
    NO_SEAL,
    MINORITY_SEAL,
    RECOVERY_IGNORES_LOGS,
    NO_HOLD,
    UNSEALING_NOT_COMMITTED,
    /** Matters only after an operator has recovered Consul. */
    NO_INSPECTION
}
