package dev.praetor.agent.dns.edge;

import dev.praetor.agent.acl.AclDenial;
import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.answer.ApexAnswers;
import dev.praetor.agent.dns.answer.Draft;
import dev.praetor.agent.dns.answer.Ip;
import dev.praetor.agent.dns.answer.Lookup;
import dev.praetor.agent.dns.answer.LookupParser;
import dev.praetor.agent.dns.answer.NodeAnswers;
import dev.praetor.agent.dns.answer.ReverseAnswers;
import dev.praetor.agent.dns.answer.ServiceAnswers;
import dev.praetor.agent.dns.answer.Template;
import dev.praetor.agent.dns.answer.Zone;
import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.Query;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResponseCodes;
import dev.praetor.agent.dns.message.UnwritableException;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.endpoint.query.QueryResolver;
import dev.praetor.server.route.DatacenterCalls;
import java.net.InetAddress;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Resolves queries. Reads the catalog, builds the records, and caches the encoded response with the catalog result so
 * that both are invalidated together. A new instance is created on each reload. Thread-safe.
 */
final class Resolver {

    /** Marks a response that cannot be encoded. */
    private static final byte[] UNWRITABLE = {};

    /** Marks a response that cannot be cached, because it depends on other names. */
    private static final byte[] UNCACHEABLE = {1};

    private final int generation;
    private final DnsSettings settings;
    private final CatalogReads reads;
    private final Aliases aliases;
    private final Recursors recursors;
    private final RandomGenerator random;
    private final LookupParser lookups;
    private final Zone zone;
    private final ServiceAnswers services;
    private final NodeAnswers nodes;
    private final ApexAnswers apexes;
    private final ReverseAnswers reverses;

    /**
     * @param generation distinguishes responses cached under different settings
     * @param random must be thread-safe
     */
    Resolver(int generation, DnsSettings settings, CatalogReads reads, Recursors recursors, RandomGenerator random) {
        this.generation = generation;
        this.settings = settings;
        this.reads = reads;
        this.recursors = recursors;
        this.random = random;
        aliases = new Aliases(this, recursors);
        lookups = new LookupParser(settings.datacenter());
        zone = new Zone(settings);
        services = new ServiceAnswers(settings, zone);
        nodes = new NodeAnswers(settings, zone);
        apexes = new ApexAnswers(settings, zone);
        reverses = new ReverseAnswers(settings, zone);
    }

    DnsSettings settings() {
        return settings;
    }

    /**
     * Resolves a query. Fails with {@link UnwritableException} if the response cannot be encoded, and with another
     * error if the catalog cannot be read.
     */
    Reply<Resolved> resolve(Query query, boolean tcp, InetAddress client) {
        DnsQuestion question = query.question();
        if (ReverseAnswers.isReverse(question.name())) {
            return reverse(query, tcp);
        }
        DnsName domain = zone.domainOf(question.name());
        return domain == null ? recursors.resolve(query, tcp) : resolveLocally(query, domain, client);
    }

    private Reply<Resolved> resolveLocally(Query query, DnsName domain, InetAddress client) {
        DnsQuestion question = query.question();
        if (question.type() == RecordTypes.AXFR) {
            return uncached(question, () -> Draft.of(ResponseCodes.NOT_IMPLEMENTED));
        }
        DnsName spelled = question.name().suffix(domain);
        if (question.type() == RecordTypes.SOA || question.type() == RecordTypes.NS) {
            return apex(question, spelled);
        }
        return switch (lookups.parse(question.name().labelsAbove(domain), question.type())) {
            case Lookup.Service lookup -> orAbsent(question, service(question, spelled, lookup));
            case Lookup.Prepared lookup ->
                orAbsent(question, prepared(question, spelled, lookup, addressOf(query, client)));
            case Lookup.Node lookup -> orAbsent(question, node(question, lookup));
            case Lookup.Address lookup -> uncached(question, () -> nodes.answer(question, spelled, lookup.bytes()));
            case Lookup.Virtual lookup ->
                reads.virtualIp(lookup).then(address -> uncached(question, () -> nodes.virtual(question, address)));
            case Lookup.Branch branch
            when branch.datacenter().equals(settings.datacenter()) ->
                uncached(question, () -> zone.empty(question.name()));
            case Lookup.Branch branch ->
                reads.datacenters()
                        .then(known -> uncached(
                                question,
                                () -> known.contains(branch.datacenter())
                                        ? zone.empty(question.name())
                                        : zone.absent(question.name())));
            case Lookup.Nothing nothing -> uncached(question, () -> zone.absent(question.name()));
        };
    }

    /** Returns NXDOMAIN for an unknown datacenter, but not for an unreachable one. */
    private Reply<Resolved> orAbsent(DnsQuestion question, Reply<Resolved> answer) {
        return orAbsent(answer, () -> uncached(question, () -> zone.absent(question.name())));
    }

    /**
     * Treats an unknown datacenter or prepared query as absent. Each forwarding agent may have added a prefix to the
     * error.
     */
    private static <T> Reply<T> orAbsent(Reply<T> answer, Supplier<Reply<T>> absent) {
        return answer.otherwise(
                cause -> isAbsence(String.valueOf(cause.getMessage())) ? absent.get() : Reply.failed(cause));
    }

    private static boolean isAbsence(String message) {
        return message.contains(DatacenterCalls.NO_PATH) || message.equals(QueryResolver.NOT_FOUND);
    }

    private Reply<Resolved> service(DnsQuestion question, DnsName domain, Lookup.Service lookup) {
        return reads.service(lookup).then(answer -> {
            List<CheckServiceNode> nodesOf = answer.value().nodes();
            List<CheckServiceNode> instances = nodesOf == null ? List.of() : nodesOf;
            if (instances.isEmpty() && EmptyNonTerminals.mayExist(lookup)) {
                return reads.services(lookup.datacenter())
                        .then(all -> absentOrEmpty(
                                question, all.encodings(), () -> EmptyNonTerminals.exist(lookup, all.value())));
            }
            return cached(
                    question,
                    lookup.plain() ? answer.encodings() : Encodings.NONE,
                    () -> services.answer(question, domain, lookup, instances, random));
        });
    }

    private Reply<Resolved> prepared(DnsQuestion question, DnsName domain, Lookup.Prepared lookup, String client) {
        return reads.query(lookup, client).then(answer -> found(question, domain, answer));
    }

    /** Answers with a prepared query's results. If their order is random, one cached response serves all clients. */
    private Reply<Resolved> found(
            DnsQuestion question, DnsName domain, RpcResponse<PreparedQueryExecuteResponse> answer) {
        PreparedQueryExecuteResponse found = answer.value();
        boolean isOrdered = answer.encodings().equals(Encodings.NONE);
        boolean isFound = found.nodes() != null && !found.nodes().isEmpty();
        Resolved.Again again = () -> isOrdered
                ? services.ordered(question, domain, found, random)
                : services.answer(question, domain, found, random);
        return cached(question, answer.encodings(), found.dns().ttl(), again)
                .map(resolved -> resolved instanceof Resolved.Ours ours
                        ? new Resolved.Ours(ours.template(), ours.again(), isFound)
                        : resolved);
    }

    /** Returns the records for a prepared query's results, in their original order. */
    private Reply<Draft> execute(
            DnsQuestion question, DnsName domain, Lookup.Prepared lookup, String client, int depth) {
        return reads.query(lookup, client)
                .then(answer -> aliases.resolve(
                        question, () -> services.ordered(question, domain, answer.value(), random), depth));
    }

    /** Returns the EDNS client subnet address if present, otherwise the client's address. */
    private static String addressOf(Query query, InetAddress client) {
        byte[] subnet = query.edns() == null ? null : query.edns().subnetAddress();
        return Ip.text(subnet == null ? client.getAddress() : subnet);
    }

    private Reply<Resolved> node(DnsQuestion question, Lookup.Node lookup) {
        if (!NodeAnswers.isKnown(question.type())) {
            return uncached(question, () -> Draft.of(ResponseCodes.NO_ERROR));
        }
        if (lookup.datacenter().equals(LookupParser.OF_A_PEER)) {
            return uncached(question, () -> zone.absent(question.name()));
        }
        return reads.node(lookup).then(answer -> {
            NodeServices found = answer.value().nodeServices();
            Node node = found == null ? null : found.node();
            if (node == null) {
                return reads.nodes(lookup.datacenter())
                        .then(all -> absentOrEmpty(
                                question, all.encodings(), () -> EmptyNonTerminals.exist(lookup, all.value())));
            }
            return cached(question, answer.encodings(), () -> nodes.answer(question, node));
        });
    }

    /** Answers for a name without records: NODATA if there are names below it, otherwise NXDOMAIN. */
    private Reply<Resolved> absentOrEmpty(DnsQuestion question, Encodings encodings, BooleanSupplier namesBelow) {
        return cached(
                question,
                encodings,
                () -> namesBelow.getAsBoolean() ? zone.empty(question.name()) : zone.absent(question.name()));
    }

    private Reply<Resolved> apex(DnsQuestion question, DnsName domain) {
        Lookup.Service servers = new Lookup.Service("consul", "", settings.datacenter(), false, true);
        return reads.service(servers)
                .map(answer -> {
                    List<CheckServiceNode> found = answer.value().nodes();
                    return found == null ? List.<CheckServiceNode>of() : found;
                })
                .otherwise(cause -> AclDenial.of(cause) == null ? Reply.failed(cause) : Reply.of(List.of()))
                .then(found -> cached(question, Encodings.NONE, () -> apexes.answer(question, domain, found)));
    }

    private Reply<Resolved> reverse(Query query, boolean tcp) {
        DnsQuestion question = query.question();
        String address = ReverseAnswers.address(question.name());
        if (address == null) {
            return noReverseMatch(query, tcp);
        }
        return reads.nodes(settings.datacenter())
                .then(answer -> {
                    List<Node> all = answer.value().nodes();
                    Node node = all == null ? null : ReverseAnswers.nodeAt(address, all);
                    return node == null
                            ? reverseService(query, tcp, address)
                            : uncached(question, () -> reverses.node(question, node));
                })
                .otherwise(cause -> AclDenial.of(cause) == null ? Reply.failed(cause) : noReverseMatch(query, tcp));
    }

    private Reply<Resolved> reverseService(Query query, boolean tcp, String address) {
        return reads.servicesAt(address).then(answer -> {
            List<ServiceNode> found = answer.value().serviceNodes();
            return found == null || found.isEmpty()
                    ? noReverseMatch(query, tcp)
                    : uncached(query.question(), () -> reverses.service(query.question(), found.getFirst()));
        });
    }

    private Reply<Resolved> noReverseMatch(Query query, boolean tcp) {
        return settings.recurses()
                ? recursors.resolve(query, tcp)
                : uncached(query.question(), () -> reverses.absent(query.question()));
    }

    /** Builds an uncached response that has no aliases to resolve. */
    private Reply<Resolved> uncached(DnsQuestion question, Resolved.Again again) {
        try {
            return Reply.of(new Resolved.Ours(Template.of(question, again.draft(), settings.compress()), again));
        } catch (UnwritableException e) {
            return Reply.failed(e);
        }
    }

    /**
     * Caches the response with the catalog result, unless the query name has uppercase letters, which the records must
     * echo.
     */
    private Reply<Resolved> cached(DnsQuestion question, Encodings encodings, Resolved.Again again) {
        return cached(question, encodings, "", again);
    }

    /** @param ttl see {@link ResponseCacheKey} */
    private Reply<Resolved> cached(DnsQuestion question, Encodings encodings, String ttl, Resolved.Again again) {
        if (question.name().isLowerCase()) {
            ResponseCacheKey form =
                    new ResponseCacheKey(generation, question.name(), cacheKeyType(question.type()), ttl);
            byte[] bytes = encodings.get(form, () -> encode(question, again));
            if (bytes.length == 0) {
                return Reply.failed(new UnwritableException(String.valueOf(question.name())));
            }
            if (bytes.length > 1) {
                return Reply.of(new Resolved.Ours(new Template(bytes), again));
            }
        }
        return aliases.resolve(question, again, 0).then(draft -> uncached(question, () -> draft));
    }

    private byte[] encode(DnsQuestion question, Resolved.Again again) {
        try {
            Draft draft = again.draft();
            return aliases.concerns(draft)
                    ? UNCACHEABLE
                    : Template.of(question, draft, settings.compress()).bytes();
        } catch (UnwritableException e) {
            return UNWRITABLE;
        }
    }

    private static int cacheKeyType(int type) {
        return switch (type) {
            case RecordTypes.A, RecordTypes.AAAA, RecordTypes.SRV, RecordTypes.TXT, RecordTypes.ANY -> type;
            default -> 0;
        };
    }

    /** Returns the agent's domain that contains a name, or {@code null}. */
    @Nullable
    DnsName domainOf(DnsName name) {
        return zone.domainOf(name);
    }

    /** Returns the records of a local name, as for an ANY query. Fails if they cannot be encoded. */
    Reply<Draft> draft(DnsName name, DnsName domain, int depth) {
        return orAbsent(known(name, domain, depth), () -> Reply.of(zone.absent(name)));
    }

    private Reply<Draft> known(DnsName name, DnsName domain, int depth) {
        DnsQuestion question = new DnsQuestion(name, RecordTypes.ANY, RecordTypes.CLASS_IN);
        return switch (lookups.parse(name.labelsAbove(domain), RecordTypes.ANY)) {
            case Lookup.Service lookup ->
                reads.service(lookup).then(answer -> {
                    List<CheckServiceNode> found = answer.value().nodes();
                    List<CheckServiceNode> instances = found == null ? List.of() : found;
                    return aliases.resolve(
                            question,
                            () -> services.answer(question, name.suffix(domain), lookup, instances, random),
                            depth);
                });
            case Lookup.Node lookup
            when !lookup.datacenter().equals(LookupParser.OF_A_PEER) ->
                reads.node(lookup).then(answer -> {
                    NodeServices found = answer.value().nodeServices();
                    Node node = found == null ? null : found.node();
                    return aliases.resolve(question, () -> nodes.answer(question, node), depth);
                });
            case Lookup.Prepared lookup -> execute(question, name.suffix(domain), lookup, "", depth);
            case Lookup.Address lookup -> Reply.of(nodes.answer(question, name.suffix(domain), lookup.bytes()));
            case Lookup.Virtual lookup -> reads.virtualIp(lookup).map(address -> nodes.virtual(question, address));
            default -> Reply.of(zone.absent(name));
        };
    }
}
