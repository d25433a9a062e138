package dev.praetor.check;

/** Why a probe is sent. All but the first are early probes. */
public enum ProbeReason {
    REGULAR,
    /** The check is new or suspect, or an early probe has failed. */
    REPEAT,
    /** The port has gained a listener. */
    GAIN,
    /** The port has lost its listener. */
    LOSS
}
