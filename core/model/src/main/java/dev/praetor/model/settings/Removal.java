package dev.praetor.model.settings;

/** The record that an operator has removed a setting from the cluster. The names are stored, so never change them. */
public enum Removal {
    REMOVED,
    /** Like {@link #REMOVED}, and a restore has since skipped the snapshot's value. */
    NOT_RESTORED
}
