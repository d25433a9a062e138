package dev.praetor.gossip.serf;

/** A cluster-wide keyring operation. */
enum KeyringOperation {
    INSTALL("_serf_install-key"),
    USE("_serf_use-key"),
    REMOVE("_serf_remove-key"),
    LIST("_serf_list-keys");

    private final String query;

    KeyringOperation(String query) {
        this.query = query;
    }

    /** Returns the name of the serf query for this operation. */
    String query() {
        return query;
    }
}
