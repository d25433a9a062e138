package dev.praetor.server.endpoint.follow;

import dev.praetor.protocol.HistoryMethods;
import dev.praetor.server.endpoint.history.JournalReads;
import dev.praetor.server.journal.Journal;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Serves the rows of event streams. */
public record FollowModule(Journal journal) implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        JournalReads reads = new JournalReads(journal, context.consensus(), context.watches());
        ResumeRules rules = new ResumeRules(reads, context.settings().acl().enabled());
        registry.method(HistoryMethods.FOLLOW, new Follow(context, rules));
    }
}
