package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.message.Data;
import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResourceRecord;
import dev.praetor.agent.dns.message.UnwritableException;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServicePort;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Answers service queries (semantics.md 10.3 and 10.6). Immutable, and pure apart from the given random generator. */
public final class ServiceAnswers {

    private static final int PRIORITY = 1;

    private final DnsSettings settings;
    private final Zone zone;

    public ServiceAnswers(DnsSettings settings, Zone zone) {
        this.settings = settings;
        this.zone = zone;
    }

    /**
     * Answers a service query.
     *
     * @param domain the domain as spelled in the query
     * @param instances the instances visible to the caller
     * @param random picks one host name if several instances have one
     * @throws UnwritableException if a record cannot be encoded
     */
    public Draft answer(
            DnsQuestion question,
            DnsName domain,
            Lookup.Service lookup,
            List<CheckServiceNode> instances,
            RandomGenerator random)
            throws UnwritableException {
        Addresses addresses = Addresses.in(lookup.datacenter(), settings);
        List<CheckServiceNode> selected =
                lookup.port().isEmpty() ? addresses.onDefaultPort(instances) : onPort(lookup.port(), instances);
        return answer(
                question, domain, settings.serviceTtls().of(lookup.name()), selected, lookup.datacenter(), random);
    }

    /** Returns the instances that have a port with this name, with that port in place of the default one. */
    private static List<CheckServiceNode> onPort(String name, List<CheckServiceNode> instances) {
        List<CheckServiceNode> selected = new ArrayList<>();
        for (CheckServiceNode instance : instances) {
            NodeService service = instance.service();
            List<ServicePort> ports = service == null ? null : service.ports();
            if (service == null || ports == null) {
                continue;
            }
            ports.stream()
                    .filter(port -> port.name().equalsIgnoreCase(name))
                    .map(port ->
                            NodeServiceBuilder.from(service).port(port.port()).build())
                    .forEach(moved -> selected.add(new CheckServiceNode(instance.node(), moved, instance.checks())));
        }
        return selected;
    }

    /**
     * Answers with a prepared query's results in random order.
     *
     * @throws UnwritableException if a record cannot be encoded
     */
    public Draft answer(
            DnsQuestion question, DnsName domain, PreparedQueryExecuteResponse found, RandomGenerator random)
            throws UnwritableException {
        List<CheckServiceNode> instances = found.nodes() == null ? List.of() : found.nodes();
        Addresses addresses = Addresses.in(found.datacenter(), settings);
        return answer(question, domain, ttl(found), addresses.onDefaultPort(instances), found.datacenter(), random);
    }

    /**
     * Answers with a prepared query's results in their original order.
     *
     * @throws UnwritableException if a record cannot be encoded
     */
    public Draft ordered(
            DnsQuestion question, DnsName domain, PreparedQueryExecuteResponse found, RandomGenerator random)
            throws UnwritableException {
        Draft draft = answer(question, domain, found, random).ordered();
        int max = question.type() == RecordTypes.SRV ? 0 : settings.addressLimit();
        if (max > 0 && max < draft.answers().size()) {
            draft.answers().subList(max, draft.answers().size()).clear();
        }
        return draft;
    }

    /** Returns the prepared query's TTL if set, otherwise the service's. */
    private int ttl(PreparedQueryExecuteResponse found) {
        try {
            return found.dns().ttl().isEmpty()
                    ? settings.serviceTtls().of(found.service())
                    : Math.clamp(GoDuration.parse(found.dns().ttl()).toSeconds(), 0, Integer.MAX_VALUE);
        } catch (GoParseException malformed) {
            return 0;
        }
    }

    /**
     * @param datacenter the one that answered, or empty for the local one. A node's own field keeps the old name after a
     *     rename or a restore, unless the node has an agent
     */
    private Draft answer(
            DnsQuestion question,
            DnsName domain,
            int ttl,
            List<CheckServiceNode> found,
            String datacenter,
            RandomGenerator random)
            throws UnwritableException {
        Addresses addresses = Addresses.in(datacenter, settings);
        List<CheckServiceNode> instances = new ArrayList<>(found);
        instances.removeIf(instance -> lacksAddress(instance, addresses, question));
        if (instances.isEmpty()) {
            return zone.nxdomain(question.name());
        }
        return question.type() == RecordTypes.SRV
                ? targets(question, domain, ttl, instances, datacenter.isEmpty() ? settings.datacenter() : datacenter)
                : addressRecords(question, ttl, instances, addresses, random);
    }

    /**
     * Returns whether an instance has only the placeholder address of the servers' shared node. Only stored data
     * can have one. It is omitted, because a client that dialed the placeholder would connect to itself.
     */
    private static boolean lacksAddress(CheckServiceNode instance, Addresses addresses, DnsQuestion question) {
        return Agentless.isNode(Objects.requireNonNull(instance.node()).node())
                && Agentless.ADDRESS.equals(addressOf(instance, addresses, question.type(), textOf(question.name())));
    }

    private Draft addressRecords(
            DnsQuestion question,
            int ttl,
            List<CheckServiceNode> instances,
            Addresses addresses,
            RandomGenerator random) {
        Draft draft = Draft.inAnyOrder();
        Set<ByteBuffer> seen = new HashSet<>();
        List<DnsName> hosts = new ArrayList<>();
        String requested = textOf(question.name());
        for (CheckServiceNode instance : instances) {
            String address = addressOf(instance, addresses, question.type(), requested);
            byte[] ip = Ip.parse(address);
            if (ip == null) {
                Optional.ofNullable(DnsName.parse(address)).ifPresent(hosts::add);
            } else if (isWanted(ip, question.type()) && seen.add(ByteBuffer.wrap(ip))) {
                draft.answers().add(ResourceRecord.address(question.name(), ttl, ip));
            }
        }
        if (draft.answers().isEmpty()) {
            return hosts.isEmpty()
                    ? zone.noData(question.name())
                    : alias(question, ttl, hosts.get(random.nextInt(hosts.size())));
        }
        return draft;
    }

    private static Draft alias(DnsQuestion question, int ttl, DnsName host) {
        Draft draft = Draft.of(0);
        draft.answers().add(ResourceRecord.pointer(question.name(), RecordTypes.CNAME, ttl, host));
        draft.aliases().add(new Draft.Alias(host, draft.answers(), ttl));
        return draft;
    }

    private static boolean isWanted(byte[] ip, int type) {
        return switch (type) {
            case RecordTypes.A -> ip.length == 4;
            case RecordTypes.AAAA -> ip.length == 16;
            case RecordTypes.ANY, RecordTypes.TXT -> true;
            default -> false;
        };
    }

    private Draft targets(
            DnsQuestion question, DnsName domain, int ttl, List<CheckServiceNode> instances, String datacenter)
            throws UnwritableException {
        Addresses addresses = Addresses.in(datacenter, settings);
        Draft draft = Draft.inAnyOrder();
        Set<String> seen = new HashSet<>();
        String requested = textOf(question.name());
        for (CheckServiceNode instance : instances) {
            Node node = Objects.requireNonNull(instance.node());
            String serviceAddress = addresses.serviceAddress(instance, question.type(), requested);
            String address = serviceAddress == null ? addresses.of(node, question.type()) : serviceAddress;
            NodeService service = instance.service();
            int port = service == null ? 0 : service.port();
            if (!seen.add(node.node() + '\n' + Objects.toString(serviceAddress, "") + '\n' + port)) {
                continue;
            }
            DnsName nodeName = RecordNames.nodeIfValid(
                    node.node(), node.peerName().isEmpty() ? datacenter : node.peerName() + ".peer", domain);
            byte[] ip = Ip.parse(address);
            DnsName target;
            if (ip == null) {
                target = DnsName.parse(address);
                if (target == null) {
                    continue;
                }
                draft.aliases().add(new Draft.Alias(target, draft.additional(), ttl));
            } else {
                boolean isNodeAddress = serviceAddress == null && address.equals(node.address());
                target = isNodeAddress && nodeName != null
                        ? nodeName
                        : RecordNames.address(ip, node.peerName().isEmpty() ? datacenter : "", domain);
                draft.additional().add(ResourceRecord.address(target, ttl, ip));
            }
            draft.answers()
                    .add(new ResourceRecord(
                            question.name(),
                            RecordTypes.SRV,
                            ttl,
                            new Data.Service(PRIORITY, weight(instance), port & 0xFFFF, target)));
            if (nodeName != null) {
                addMeta(draft, node, nodeName, ttl);
            }
        }
        return draft.answers().isEmpty() ? zone.noData(question.name()) : draft;
    }

    private void addMeta(Draft draft, Node node, DnsName nodeName, int ttl) {
        if (!settings.metaInAdditional()) {
            return;
        }
        Map<String, String> meta = node.meta();
        if (meta != null) {
            new TreeMap<>(meta)
                    .forEach((key, value) ->
                            draft.additional().add(ResourceRecord.text(nodeName, ttl, MetaText.of(key, value))));
        }
    }

    private static String addressOf(CheckServiceNode instance, Addresses addresses, int type, String requested) {
        String serviceAddress = addresses.serviceAddress(instance, type, requested);
        return serviceAddress == null ? addresses.of(Objects.requireNonNull(instance.node()), type) : serviceAddress;
    }

    /** Returns the passing or warning weight. An out-of-range weight becomes 1. */
    private static int weight(CheckServiceNode instance) {
        NodeService service = instance.service();
        Weights weights = service == null ? null : service.weights();
        if (weights == null) {
            return 1;
        }
        int weight = hasWarning(instance.checks()) ? weights.warning() : weights.passing();
        return weight < 0 || weight > 0xFFFF ? 1 : weight;
    }

    private static boolean hasWarning(@Nullable List<HealthCheck> checks) {
        return checks != null
                && checks.stream().anyMatch(check -> check.status().equals(HealthCheck.WARNING));
    }

    private static String textOf(DnsName name) {
        String text = name.toString();
        return text.substring(0, text.length() - 1);
    }
}
