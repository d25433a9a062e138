package dev.praetor.model.catalog;

/** Recognizes the instance that the leader registers for each server. Agents must leave it alone. */
public final class ServerService {

    private ServerService() {}

    /** Its metadata tells it from a user's service with the same ID. */
    public static boolean is(NodeService service) {
        return service.id().equals("consul")
                && service.meta() != null
                && service.meta().containsKey("raft_version");
    }
}
