package dev.praetor.state.upgrade;

import dev.praetor.model.feature.Feature;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.table.StateReader;

/**
 * A rule of the state machine that some release lacked. It starts at the log entry that stores its name, so that the
 * entries before it keep their outcome when they are replayed. Every leader stores all of these names before its first
 * command. A new rule checks the cluster version instead.
 */
public enum ReplayRule {
    /** Since 0.3.0, ordinary writes maintain the deadlines of keys. Before, restored deadlines stayed untouched. */
    TTL("ttl"),

    /** Since 0.4.0, removing a cluster-owned check removes its definition. */
    AGENTLESS("agentless"),

    /** Since 0.6.0, commands find a session or a coordinate's segment in any letter case. */
    ID_CASE("id-case"),

    /** Since 0.7.0, the results in receipts have a separate limit. Before, they were dropped with their receipts. */
    RECEIPT_RESULTS("receipt-results"),

    /** Since 0.7.0, a config report's row has the history of the instance's reports. */
    CANARIES("canaries"),

    /** Since 0.8.0, config entries are validated with the rules that compile chains, not by {@code LegacyChainGraph}. */
    CHAIN_RULES("chain-rules"),

    /** Since 0.8.0, a restore gives keys new indexes, and a key's query index is its {@code ModifyIndex}. */
    KEY_INDEXES("key-indexes");

    @SuppressWarnings("ImmutableEnumChecker") // A record of one string.
    private final Feature feature;

    ReplayRule(String name) {
        feature = new Feature(name);
    }

    public Feature feature() {
        return feature;
    }

    public boolean appliesTo(StateReader state) {
        return UsedFeatures.contains(state, feature);
    }
}
