package dev.praetor.agent.sync;

import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.SentTags;
import dev.praetor.agent.local.StoreChange;
import dev.praetor.agent.local.StoredDefinitions;
import dev.praetor.base.reply.Reply;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Stores synced tags in memory and rejects all other changes. Not thread-safe. */
final class FakeStore implements DefinitionStore {

    final Map<String, SentTags> sentTags = new TreeMap<>();

    @Override
    public Reply<Done> write(List<StoreChange> changes) {
        for (StoreChange change : changes) {
            switch (change) {
                case StoreChange.PutSentTags(SentTags tags) -> sentTags.put(tags.serviceId(), tags);
                case StoreChange.DropSentTags(String id) -> sentTags.remove(id);
                default -> throw new IllegalArgumentException(change.toString());
            }
        }
        return Reply.of(Done.DONE);
    }

    @Override
    public StoredDefinitions load() {
        return new StoredDefinitions(List.of(), List.of(), List.of(), List.copyOf(sentTags.values()));
    }
}
