package dev.praetor.cli.command.history;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.model.wire.Unsigned;
import java.util.Optional;

/**
 * Finds the change that started a drain. It selects one write, because the node may have a long history, and its latest
 * drain may be another one, for example after a restore.
 *
 * @param index the create index of the maintenance check
 */
public record DrainLookup(
        String node, String checkId, @Unsigned long index) {

    public static final String PATH = "/v1/praetor/history";

    /** Adds the selection to a request for {@link #PATH}. */
    public Target select(Target history) {
        return history.with("kind", "check")
                .with("node", node)
                .with("since", Long.toUnsignedString(index - 1))
                .with("until", Long.toUnsignedString(index));
    }

    public Optional<Change> find(AgentResponse response) throws ClientException {
        return response.objects().stream()
                .filter(fields -> checkId.equals(fields.get("ID")))
                .map(Change::new)
                .findFirst();
    }
}
