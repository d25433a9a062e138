package dev.praetor.model.feature;

/** A name of a {@link ClusterVersion} whose presence in the state changes how log entries are applied. */
public record Feature(String name) {

    /** A restore loads the CA and the virtual IPs at once, instead of with the next command for them. */
    public static final Feature MESH = new Feature("mesh");

    /** The same for peerings. */
    public static final Feature PEERING = new Feature("peering");
}
