package dev.praetor.state.table;

/**
 * The admin partition, namespace and source peer of a row, which form the prefix of its key. Names are
 * case-insensitive, and an empty name means the default. Only imported services have a scope other than {@link #LOCAL}.
 */
public record Scope(String partition, String namespace, String peer) {

    /** The default partition and namespace of this cluster itself. */
    public static final Scope LOCAL = new Scope("", "", "");

    private static final byte[] LOCAL_PREFIX = {0};

    public Scope {
        partition = Names.lower(partition);
        namespace = Names.lower(namespace);
        peer = Names.lower(peer);
    }

    /** Returns the scope of the data imported from a peer, or {@link #LOCAL} if the name is empty. */
    public static Scope ofPeer(String peer) {
        return peer.isEmpty() ? LOCAL : new Scope("", "", peer);
    }

    public boolean isLocal() {
        return peer.isEmpty() && namespace.isEmpty() && partition.isEmpty();
    }

    /** Returns the scope's key prefix, which the caller must not modify. No scope's prefix starts with another's. */
    public byte[] prefix() {
        if (isLocal()) {
            return LOCAL_PREFIX;
        }
        return new KeyBuilder(new byte[] {1})
                .name(partition)
                .name(namespace)
                .name(peer)
                .build();
    }
}
