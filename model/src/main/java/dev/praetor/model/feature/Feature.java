package dev.praetor.model.feature;

/**
 * A name of a {@link ClusterVersion} whose presence in the state changes how log entries are applied. Releases up to 0.8.0
 * store the names one at a time, so their logs replay correctly only if these rules check the name instead of the version.
 * A new rule checks the version.
 */
public record Feature(String name) {

    /** A restore loads the CA and the virtual IPs at once, instead of with the next command for them. */
    public static final Feature MESH = new Feature("mesh");

    /** The same for peerings. */
    public static final Feature PEERING = new Feature("peering");

    /** Ordinary writes maintain the deadlines of keys. */
    public static final Feature TTL = new Feature("ttl");

    /** Removing a cluster-owned check removes its definition. */
    public static final Feature AGENTLESS = new Feature("agentless");

    /** Commands find a session or a coordinate's segment in any letter case. */
    public static final Feature ID_CASE = new Feature("id-case");

    /** Config entries are validated with the rules that compile discovery chains. */
    public static final Feature CHAIN_RULES = new Feature("chain-rules");

    /** The results in receipts have a separate limit, so that large results displace no receipt. */
    public static final Feature RECEIPT_RESULTS = new Feature("receipt-results");

    /** Config reports have the fields that they gained with candidates. */
    public static final Feature CANARIES = new Feature("canaries");

    /** A restore gives keys new indexes, and a key's query index is its {@code ModifyIndex}. */
    public static final Feature KEY_INDEXES = new Feature("key-indexes");
}
