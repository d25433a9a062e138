package dev.praetor.model.config.rule;

/** Rules for wildcard host names. */
final class Hosts {

    private static final String ANY_LABEL = "*.";

    private Hosts() {}

    /** Returns whether the host has no wildcard, or only one that is the entire first label. */
    static boolean hasValidWildcard(String host) {
        String rest = host.startsWith(ANY_LABEL) ? host.substring(ANY_LABEL.length()) : host;
        return !rest.contains(EntryValidation.ALL);
    }
}
