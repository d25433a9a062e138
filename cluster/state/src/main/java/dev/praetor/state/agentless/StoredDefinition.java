package dev.praetor.state.agentless;

/**
 * The definition of a cluster-owned check.
 *
 * @param checkId in lowercase
 * @param json may hold secrets
 * @param version changes exactly when the definition does
 */
public record StoredDefinition(String checkId, String json, long version) {

    @Override
    public String toString() {
        return "StoredDefinition[" + checkId + "]";
    }
}
