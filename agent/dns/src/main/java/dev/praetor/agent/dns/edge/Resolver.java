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
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeAddressFilter;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TimeLimit;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

    /** Resolvers retry after this time and discard the response to the first query. */
    static final Duration DEADLINE = Duration.ofSeconds(5);

    /** How long a reverse lookup waits for the catalog if it must leave time for a recursor. */
    static final Duration REVERSE_DEADLINE = Duration.ofSeconds(2);

    private final int generation;
    private final DnsSettings settings;
    private final CatalogReads reads;
    private final Aliases aliases;
    private final Recursors recursors;
    private final Timers timers;
    private final RandomGenerator random;
    private final LookupParser lookups;
    private final Zone zone;
    private final ServiceAnswers services;
    private final NodeAnswers nodes;
    private final ApexAnswers apexAnswers;
    private final ReverseAnswers reverseAnswers;

    /**
     * @param generation distinguishes responses cached under different settings
     * @param random must be thread-safe
     */
    Resolver(
            int generation,
            DnsSettings settings,
            CatalogReads reads,
            Recursors recursors,
            Timers timers,
            RandomGenerator random) {
        this.generation = generation;
        this.settings = settings;
        this.reads = reads;
        this.recursors = recursors;
        this.timers = timers;
        this.random = random;
        aliases = new Aliases(this, recursors, timers);
        lookups = new LookupParser(settings.datacenter());
        zone = new Zone(settings);
        services = new ServiceAnswers(settings, zone);
        nodes = new NodeAnswers(settings, zone);
        apexAnswers = new ApexAnswers(settings, zone);
        reverseAnswers = new ReverseAnswers(settings, zone);
    }

    DnsSettings settings() {
        return settings;
    }

    /**
     * Resolves a query. Fails with {@link UnwritableException} if the response cannot be encoded, and with another
     * error if the catalog cannot be read in time. Each recursor has its own timeout.
     */
    Reply<Resolved> resolve(Query query, boolean tcp, InetAddress client) {
        DnsQuestion question = query.question();
        if (ReverseAnswers.isReverse(question.name())) {
            return reverse(query, tcp);
        }
        DnsName domain = zone.domainOf(question.name());
        return domain == null ? recursors.resolve(query, tcp) : within(DEADLINE, resolveLocally(query, domain, client));
    }

    private <T> Reply<T> within(Duration limit, Reply<T> reply) {
        return TimeLimit.within(
                timers,
                limit,
                reply,
                () -> new DroppedException("no response from the servers within " + limit.toSeconds() + "s"));
    }

    private Reply<Resolved> resolveLocally(Query query, DnsName domain, InetAddress client) {
        DnsQuestion question = query.question();
        if (question.type() == RecordTypes.AXFR) {
            return uncached(question, () -> Draft.of(ResponseCodes.NOT_IMPLEMENTED));
        }
        DnsName queriedDomain = question.name().suffix(domain);
        if (question.type() == RecordTypes.SOA || question.type() == RecordTypes.NS) {
            return apex(question, queriedDomain);
        }
        return switch (lookups.parse(question.name().labelsBefore(domain), question.type())) {
            case Lookup.Service lookup -> orNxdomain(question, service(question, queriedDomain, lookup));
            case Lookup.Prepared lookup ->
                orNxdomain(question, prepared(question, queriedDomain, lookup, addressOf(query, client)));
            case Lookup.Node lookup -> orNxdomain(question, node(question, lookup));
            case Lookup.Address lookup ->
                uncached(question, () -> nodes.answer(question, queriedDomain, lookup.bytes()));
            case Lookup.Virtual lookup ->
                reads.virtualIp(lookup, question.type() == RecordTypes.AAAA)
                        .then(address -> uncached(question, () -> nodes.virtual(question, address)));
            case Lookup.EmptyNonTerminal branch
            when branch.datacenter().equals(settings.datacenter()) ->
                uncached(question, () -> zone.noData(question.name()));
            case Lookup.EmptyNonTerminal branch ->
                reads.datacenters()
                        .then(known -> uncached(
                                question,
                                () -> known.contains(branch.datacenter())
                                        ? zone.noData(question.name())
                                        : zone.nxdomain(question.name())));
            case Lookup.NotFound nothing -> uncached(question, () -> zone.nxdomain(question.name()));
        };
    }

    /** Returns NXDOMAIN for an unknown datacenter, but not for an unreachable one. */
    private Reply<Resolved> orNxdomain(DnsQuestion question, Reply<Resolved> response) {
        return orNxdomain(response, () -> uncached(question, () -> zone.nxdomain(question.name())));
    }

    /**
     * Treats an unknown datacenter or prepared query as absent. Each forwarding agent may have added a prefix to the
     * error.
     */
    private static <T> Reply<T> orNxdomain(Reply<T> response, Supplier<Reply<T>> absent) {
        return response.otherwise(cause -> isNotFound(ErrorCode.of(cause)) ? absent.get() : Reply.failed(cause));
    }

    private static boolean isNotFound(ErrorCode code) {
        return code == ErrorCode.NO_PATH_TO_DATACENTER || code == ErrorCode.QUERY_NOT_FOUND;
    }

    private Reply<Resolved> service(DnsQuestion question, DnsName domain, Lookup.Service lookup) {
        return reads.service(lookup).then(response -> {
            List<CheckServiceNode> serviceNodes = response.value().nodes();
            List<CheckServiceNode> instances = serviceNodes == null ? List.of() : serviceNodes;
            if (instances.isEmpty() && lookup.isProtocolLabel()) {
                return uncached(question, () -> zone.noData(question.name()));
            }
            return cached(
                    question,
                    lookup.canonical() ? response.encodings() : Encodings.NONE,
                    () -> services.answer(question, domain, lookup, instances, random));
        });
    }

    private Reply<Resolved> prepared(DnsQuestion question, DnsName domain, Lookup.Prepared lookup, String client) {
        return reads.query(lookup, client).then(response -> preparedResponse(question, domain, response));
    }

    /** Answers with a prepared query's results. If their order is random, one cached response serves all clients. */
    private Reply<Resolved> preparedResponse(
            DnsQuestion question, DnsName domain, RpcResponse<PreparedQueryExecuteResponse> response) {
        PreparedQueryExecuteResponse found = response.value();
        boolean isOrdered = response.encodings().equals(Encodings.NONE);
        boolean isFound = found.nodes() != null && !found.nodes().isEmpty();
        Resolved.DraftSupplier draftSupplier = () -> isOrdered
                ? services.ordered(question, domain, found, random)
                : services.answer(question, domain, found, random);
        return cached(question, response.encodings(), found.dns().ttl(), draftSupplier)
                .map(resolved -> resolved instanceof Resolved.Local local
                        ? new Resolved.Local(local.template(), local.draftSupplier(), isFound)
                        : resolved);
    }

    /** Returns the records for a prepared query's results, in their original order. */
    private Reply<Draft> execute(
            DnsQuestion question, DnsName domain, Lookup.Prepared lookup, String client, int depth) {
        return reads.query(lookup, client)
                .then(response -> aliases.resolve(
                        question, () -> services.ordered(question, domain, response.value(), random), depth));
    }

    /** Returns the EDNS client subnet address if present, otherwise the client's address. */
    private static String addressOf(Query query, InetAddress client) {
        byte[] subnet = query.edns() == null ? null : query.edns().subnetAddress();
        return Ip.text(subnet == null ? client.getAddress() : subnet);
    }

    private Reply<Resolved> node(DnsQuestion question, Lookup.Node lookup) {
        if (!NodeAnswers.isSupportedType(question.type())) {
            return uncached(question, () -> Draft.of(ResponseCodes.NO_ERROR));
        }

        return reads.node(lookup).then(response -> {
            NodeServices found = response.value().nodeServices();
            Node node = found == null ? null : found.node();
            if (node == null) {
                return uncached(question, () -> zone.nxdomain(question.name()));
            }
            return cached(question, response.encodings(), () -> nodes.answer(question, lookup, node));
        });
    }

    private Reply<Resolved> apex(DnsQuestion question, DnsName domain) {
        Lookup.Service servers = new Lookup.Service("consul", "", settings.datacenter(), false, true);
        return reads.service(servers)
                .map(response -> {
                    List<CheckServiceNode> found = response.value().nodes();
                    return found == null ? List.<CheckServiceNode>of() : found;
                })
                .otherwise(cause -> AclDenial.of(cause) == null ? Reply.failed(cause) : Reply.of(List.of()))
                .then(found -> cached(question, Encodings.NONE, () -> apexAnswers.answer(question, domain, found)));
    }

    private Reply<Resolved> reverse(Query query, boolean tcp) {
        DnsQuestion question = query.question();
        String address = ReverseAnswers.address(question.name());
        if (address == null) {
            return noReverseMatch(query, tcp);
        }
        return within(settings.recurses() ? REVERSE_DEADLINE : DEADLINE, findAddress(question, address))
                .otherwise(cause -> {
                    if (AclDenial.of(cause) != null) {
                        return Reply.of(Optional.empty());
                    }
                    // The catalog may have the address, so only a recursor's positive response is valid.
                    return recursors
                            .resolve(query, tcp)
                            .then(resolved ->
                                    resolved.relaysAnswers() ? Reply.of(Optional.of(resolved)) : Reply.failed(cause));
                })
                .then(found -> found.map(Reply::of).orElseGet(() -> noReverseMatch(query, tcp)));
    }

    private Reply<Optional<Resolved>> findAddress(DnsQuestion question, String address) {
        return reads.nodes(NodeAddressFilter.of(address)).then(candidates -> {
            Node node = ReverseAnswers.nodeAt(
                    address, Lists.orEmpty(candidates.value().nodes()));
            if (node != null) {
                return uncached(question, () -> reverseAnswers.node(question, node))
                        .map(Optional::of);
            }
            return reads.servicesAt(address).then(response -> {
                // Consul's servers also return the instances that have it as a tagged address.
                List<ServiceNode> found = Lists.orEmpty(response.value().serviceNodes()).stream()
                        .filter(instance -> instance.serviceAddress().equals(address))
                        .toList();
                return found.isEmpty()
                        ? Reply.of(Optional.empty())
                        : uncached(question, () -> reverseAnswers.service(question, found.getFirst()))
                                .map(Optional::of);
            });
        });
    }

    private Reply<Resolved> noReverseMatch(Query query, boolean tcp) {
        return settings.recurses()
                ? recursors.resolve(query, tcp)
                : uncached(query.question(), () -> reverseAnswers.nxdomain(query.question()));
    }

    /** Builds an uncached response that has no aliases to resolve. */
    private Reply<Resolved> uncached(DnsQuestion question, Resolved.DraftSupplier draftSupplier) {
        return Resolved.encode(question, draftSupplier, settings.compress());
    }

    /**
     * Caches the response with the catalog result, unless the query name has uppercase letters, which the records must
     * echo.
     */
    private Reply<Resolved> cached(DnsQuestion question, Encodings encodings, Resolved.DraftSupplier draftSupplier) {
        return cached(question, encodings, "", draftSupplier);
    }

    /** @param ttl see {@link ResponseCacheKey} */
    private Reply<Resolved> cached(
            DnsQuestion question, Encodings encodings, String ttl, Resolved.DraftSupplier draftSupplier) {
        if (question.name().isLowerCase()) {
            ResponseCacheKey key =
                    new ResponseCacheKey(generation, question.name(), cacheKeyType(question.type()), ttl);
            byte[] bytes = encodings.get(key, () -> encode(question, draftSupplier));
            if (bytes.length == 0) {
                return Reply.failed(new UnwritableException(String.valueOf(question.name())));
            }
            if (bytes.length > 1) {
                return Reply.of(new Resolved.Local(new Template(bytes), draftSupplier));
            }
        }
        return aliases.resolve(question, draftSupplier, 0).then(draft -> uncached(question, () -> draft));
    }

    private byte[] encode(DnsQuestion question, Resolved.DraftSupplier draftSupplier) {
        try {
            Draft draft = draftSupplier.draft();
            return aliases.isUncacheable(draft)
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
        return orNxdomain(lookUpLocal(name, domain, depth), () -> Reply.of(zone.nxdomain(name)));
    }

    private Reply<Draft> lookUpLocal(DnsName name, DnsName domain, int depth) {
        DnsQuestion question = new DnsQuestion(name, RecordTypes.ANY, RecordTypes.CLASS_IN);
        return switch (lookups.parse(name.labelsBefore(domain), RecordTypes.ANY)) {
            case Lookup.Service lookup ->
                reads.service(lookup).then(response -> {
                    List<CheckServiceNode> found = response.value().nodes();
                    List<CheckServiceNode> instances = found == null ? List.of() : found;
                    return aliases.resolve(
                            question,
                            () -> services.answer(question, name.suffix(domain), lookup, instances, random),
                            depth);
                });
            case Lookup.Node lookup ->
                reads.node(lookup).then(response -> {
                    NodeServices found = response.value().nodeServices();
                    Node node = found == null ? null : found.node();
                    return aliases.resolve(question, () -> nodes.answer(question, lookup, node), depth);
                });
            case Lookup.Prepared lookup -> execute(question, name.suffix(domain), lookup, "", depth);
            case Lookup.Address lookup -> Reply.of(nodes.answer(question, name.suffix(domain), lookup.bytes()));
            case Lookup.Virtual lookup ->
                reads.virtualIp(lookup, question.type() == RecordTypes.AAAA)
                        .map(address -> nodes.virtual(question, address));
            default -> Reply.of(zone.nxdomain(name));
        };
    }
}
