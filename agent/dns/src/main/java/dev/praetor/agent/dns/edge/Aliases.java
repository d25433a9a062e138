package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.answer.Draft;
import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResourceRecord;
import dev.praetor.agent.dns.message.UnwritableException;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.protocol.TimeLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the records of the host names in a response. Names in the agent's domains are resolved locally, up to three
 * levels deep, and others by the recursors (semantics.md 10.10). Thread-safe.
 */
final class Aliases {

    private static final Logger LOG = LoggerFactory.getLogger("agent.dns");

    private static final int MAX_DEPTH = 3;

    /** The maximum number of host names resolved per response, since each may need an upstream query. */
    private static final int MAX_ALIASES = 16;

    /** How long a response waits for records that the client can also look up itself. */
    static final Duration OPTIONAL_DEADLINE = Duration.ofSeconds(4);

    private final Resolver resolver;
    private final Recursors recursors;
    private final Timers timers;

    Aliases(Resolver resolver, Recursors recursors, Timers timers) {
        this.resolver = resolver;
        this.recursors = recursors;
        this.timers = timers;
    }

    /** Returns whether a response depends on more than the catalog data it was built from. */
    boolean isUncacheable(Draft draft) {
        // The host name is chosen at random for each response.
        boolean randomHost = draft.answers().size() == 1
                && draft.answers().getFirst().type() == RecordTypes.CNAME
                && !draft.aliases().isEmpty();
        return randomHost
                || draft.aliases().stream()
                        .anyMatch(alias -> recursors.isConfigured() || resolver.domainOf(alias.name()) != null);
    }

    /** Builds a response and resolves its aliases. Fails if a record cannot be encoded. */
    Reply<Draft> resolve(DnsQuestion question, Resolved.DraftSupplier draftSupplier, int depth) {
        Draft draft;
        try {
            draft = draftSupplier.draft();
        } catch (UnwritableException e) {
            return Reply.failed(e);
        }
        if (depth >= MAX_DEPTH && !draft.aliases().isEmpty()) {
            LOG.atError()
                    .addKeyValue("name", question.name().toString())
                    .log("Infinite recursion detected for name, won't perform any CNAME resolution.");
            return Reply.of(draft);
        }
        // The lookups run in parallel, so that a silent destination delays the response only once.
        Reply<Draft> result = Reply.of(draft);
        for (Draft.Alias alias :
                draft.aliases().subList(0, Math.min(draft.aliases().size(), MAX_ALIASES))) {
            Reply<List<ResourceRecord>> records = records(alias, question, depth);
            result = result.then(_ -> records)
                    .map(found -> {
                        add(found, alias, question.type());
                        return draft;
                    })
                    .whenEnded(records::cancel);
        }
        return result;
    }

    private Reply<List<ResourceRecord>> records(Draft.Alias alias, DnsQuestion question, int depth) {
        DnsName domain = resolver.domainOf(alias.name());
        if (domain == null) {
            // Query AAAA records for AAAA queries and A records otherwise. Consul always queries A records.
            return optional(recursors.records(
                    alias.name(), question.type() == RecordTypes.AAAA ? RecordTypes.AAAA : RecordTypes.A));
        }
        Reply<List<ResourceRecord>> records =
                resolver.draft(alias.name(), domain, depth + 1).map(Draft::answers);
        return question.type() == RecordTypes.SRV ? optional(records) : records;
    }

    private Reply<List<ResourceRecord>> optional(Reply<List<ResourceRecord>> records) {
        return TimeLimit.within(timers, OPTIONAL_DEADLINE, records).otherwise(_ -> Reply.of(List.of()));
    }

    private static void add(List<ResourceRecord> found, Draft.Alias alias, int requested) {
        for (ResourceRecord record : new ArrayList<>(found)) {
            if (isOtherAddress(record, requested)) {
                continue;
            }
            if (alias.ttl() == Draft.Alias.ORIGINAL_TTL) {
                alias.section().add(record);
            } else if (record.isAddress() || record.type() == RecordTypes.CNAME) {
                alias.section().add(new ResourceRecord(record.owner(), record.type(), alias.ttl(), record.data()));
            }
        }
    }

    /** Local lookups return both address families, but an A or AAAA query must get only its own. */
    private static boolean isOtherAddress(ResourceRecord record, int requested) {
        boolean addresses = requested == RecordTypes.A || requested == RecordTypes.AAAA;
        return addresses && record.isAddress() && record.type() != requested;
    }
}
