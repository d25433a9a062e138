package dev.praetor.agent.local;

/** An update or deletion in the definition store. */
public sealed interface StoreChange {

    record PutService(LocalService service) implements StoreChange {}

    record DropService(String id) implements StoreChange {}

    record PutCheck(LocalCheck check) implements StoreChange {}

    /** Deletes a check and its state. */
    record DropCheck(String id) implements StoreChange {}

    /** Deletes a check but keeps its state, because a configuration file defines it now. */
    record DropCheckDefinition(String id) implements StoreChange {}

    record PutState(CheckState state) implements StoreChange {}

    record PutSentTags(SentTags tags) implements StoreChange {}

    record DropSentTags(String serviceId) implements StoreChange {}

    record PutPorts(AssignedPorts ports) implements StoreChange {}
}
