package dev.praetor.migration.plan;

/** Disables one safeguard, by changing the state machine's messages or their responses. */
enum Defect {
    NONE,
    COPY_BEFORE_CUT,
    /** Entries are replayed as they first arrived, and the proof is skipped. */
    UNCOMMITTED_ENTRIES,
    SHORT_TAIL,
    UNTRANSLATED_SKIPPED,
    NO_SEAL,
    MINORITY_SEAL,
    RECOVERY_IGNORES_LOGS,
    NO_HOLD,
    UNSEALING_NOT_COMMITTED,
    /** Matters only after an operator has recovered Consul. */
    NO_INSPECTION
}
