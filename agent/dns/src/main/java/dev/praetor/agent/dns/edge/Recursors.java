package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.answer.Draft;
import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.Flags;
import dev.praetor.agent.dns.message.Query;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResourceRecord;
import dev.praetor.agent.dns.message.ResponseCodes;
import dev.praetor.agent.dns.message.ResponseReader;
import dev.praetor.base.reply.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards queries for other domains to the recursors, one at a time (semantics.md 10.10). A recursor is skipped if it
 * has no free slot, times out or returns anything but NOERROR or NXDOMAIN. Thread-safe.
 */
final class Recursors {

    private static final Logger LOG = LoggerFactory.getLogger("agent.dns");

    private final DnsSettings settings;
    private final Upstream upstream;
    private final RandomGenerator random;
    private final QuerySlots slots;

    /**
     * @param random generates query IDs; must be thread-safe and unpredictable
     */
    Recursors(DnsSettings settings, Upstream upstream, QuerySlots slots, RandomGenerator random) {
        this.settings = settings;
        this.upstream = upstream;
        this.slots = slots;
        this.random = random;
    }

    /** Returns whether any recursor is configured. */
    boolean isConfigured() {
        return settings.recurses();
    }

    /** Returns the first usable response, REFUSED if there are no recursors, or SERVFAIL if all fail. */
    Reply<Resolved> resolve(Query query, boolean tcp) {
        if (!isConfigured()) {
            return localResponse(query.question(), ResponseCodes.REFUSED);
        }
        return query(query, tcp)
                .<Resolved>map(Resolved.Relayed::new)
                .otherwise(_ -> localResponse(query.question(), ResponseCodes.SERVER_FAILURE));
    }

    private Reply<Resolved> localResponse(DnsQuestion question, int responseCode) {
        return Resolved.encode(question, () -> Draft.nonAuthoritative(responseCode), settings.compress());
    }

    /** Resolves a host name. Returns no records if there are no recursors, and fails if they all do. */
    Reply<List<ResourceRecord>> records(DnsName name, int type) {
        if (!isConfigured()) {
            return Reply.of(List.of());
        }
        DnsQuestion question = new DnsQuestion(name, type, RecordTypes.CLASS_IN);
        return query(new Query(0, Flags.RECURSION_DESIRED, question, null), false)
                .map(ResponseReader::answers);
    }

    private Reply<byte[]> query(Query query, boolean tcp) {
        List<InetSocketAddress> servers = new ArrayList<>(settings.recursion().servers());
        if (settings.recursion().random()) {
            Collections.shuffle(servers, Random.from(random));
        }
        return query(query, tcp, servers, 0);
    }

    private Reply<byte[]> query(Query query, boolean tcp, List<InetSocketAddress> servers, int next) {
        if (next == servers.size()) {
            LOG.atError()
                    .addKeyValue("question", query.question().name().toString())
                    .log("all resolvers failed for question");
            return Reply.failed(new IOException("all resolvers failed"));
        }
        InetSocketAddress server = servers.get(next);
        int id = random.nextInt(0x10000);
        byte[] message = UpstreamMessages.query(query, id);
        return slots.recurse(
                        server,
                        () -> upstream.query(
                                server, message, tcp, settings.recursion().timeout(), query.question(), id))
                .<byte[]>then(response -> isUsable(response, id, query.question())
                        ? Reply.of(response)
                        : Reply.failed(new IOException("error response")))
                .otherwise(_ -> {
                    LOG.atDebug()
                            .addKeyValue("question", query.question().name().toString())
                            .addKeyValue("recursor", server.toString())
                            .log("recursor did not answer the question");
                    return query(query, tcp, servers, next + 1);
                });
    }

    private static boolean isUsable(byte[] response, int id, DnsQuestion question) {
        int code = ResponseReader.responseCode(response, id, question);
        return code == ResponseCodes.NO_ERROR || code == ResponseCodes.NAME_ERROR;
    }
}
