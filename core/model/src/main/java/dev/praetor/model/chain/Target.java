package dev.praetor.model.chain;

/**
 * A service, or a subset of it, in a datacenter or peer.
 *
 * @param datacenter empty for a peer's service, and for the local one in {@link LegacyChainGraph}
 */
record Target(String service, String subset, String datacenter, String peer) {

    /** The only namespace and partition. */
    static final String DEFAULT = "default";

    /** Returns a service name qualified by its namespace and partition. */
    static String qualified(String service) {
        return service + "." + DEFAULT + "." + DEFAULT;
    }

    /** Applies a redirect or failover. Unset fields are inherited, but the subset only within the same service. */
    Target with(String toService, String toSubset, String toDatacenter, String toPeer) {
        boolean other = !toService.isEmpty() && !toService.equals(service);
        return new Target(
                other ? toService : service,
                toSubset.isEmpty() && !other ? subset : toSubset,
                toDatacenter.isEmpty() ? datacenter : toDatacenter,
                toPeer);
    }

    Target in(String otherDatacenter) {
        return new Target(service, subset, otherDatacenter, peer);
    }

    String id() {
        return isLocal()
                ? subsetPrefix() + qualified(service) + "." + datacenter
                : qualified(service) + ".external." + peer;
    }

    /** Returns the total length of the names. */
    long length() {
        return (long) service.length() + subset.length() + datacenter.length() + peer.length();
    }

    /** Returns the name in error messages. Like Consul, validation calls the local datacenter {@code dc1}. */
    String describe() {
        return isLocal() && datacenter.isEmpty() ? id() + "dc1" : id();
    }

    String sni(String trustDomain) {
        return isLocal()
                ? subsetPrefix() + String.join(".", service, DEFAULT, datacenter, "internal", trustDomain)
                : "";
    }

    /** Returns whether the service belongs to this cluster or a federated one, not to a peer. */
    boolean isLocal() {
        return peer.isEmpty();
    }

    private String subsetPrefix() {
        return subset.isEmpty() ? "" : subset + ".";
    }
}
