package dev.praetor.state.table;

/** The prefix of every row key: admin partition, namespace and source peer. Only the default scope is in use. */
public record Scope(String partition, String namespace, String peer) {

    /** The default partition and namespace of this cluster itself. */
    public static final Scope LOCAL = new Scope("", "", "");

    private static final byte[] LOCAL_PREFIX = {0};

    /** Returns the scope's key prefix, which the caller must not modify. No scope's prefix starts with another's. */
    public byte[] prefix() {
        if (equals(LOCAL)) {
            return LOCAL_PREFIX;
        }
        return new KeyBuilder(new byte[] {1})
                .name(partition)
                .name(namespace)
                .name(peer)
                .build();
    }
}
