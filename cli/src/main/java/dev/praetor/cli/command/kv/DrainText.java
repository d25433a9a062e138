package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.OptionalRequest;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.history.Change;
import dev.praetor.cli.command.history.DrainLookup;
import dev.praetor.model.report.InstanceDrain;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Says who drained an instance and why, as far as the token may read that in the history. Not thread-safe. */
final class DrainText {

    /** Short, because a rollback may be waiting. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    private final ConsulClient client;
    private final Function<String, Target> target;
    private final Map<InstanceDrain, Optional<Change>> records = new HashMap<>();

    /** @param target returns the request for a path */
    DrainText(ConsulClient client, Function<String, Target> target) {
        this.client = client;
        this.target = target;
    }

    /** Returns the words after "drained", such as {@code with its node by "alice": "new disk"}. May be empty. */
    String of(String node, InstanceDrain drain) {
        Optional<Change> record = drain.index() == 0
                ? Optional.empty()
                : records.computeIfAbsent(drain, _ -> OptionalRequest.send(READ_TIMEOUT, () -> read(node, drain)));
        String author = record.map(Change::authorName).orElse("");
        String reason = drain.isOfNode() ? record.map(Change::reason).orElse("") : drain.reason();
        String how = ((drain.isOfNode() ? "with its node" : "") + (author.isEmpty() ? "" : " by " + author)).strip();
        return reason.isEmpty() ? how : how + (how.isEmpty() ? "" : ": ") + GoQuote.quote(reason);
    }

    private Optional<Change> read(String node, InstanceDrain drain) throws ClientException {
        DrainLookup lookup = new DrainLookup(node, drain.checkId(), drain.index());
        return lookup.find(client.get(lookup.select(target.apply(DrainLookup.PATH))));
    }
}
