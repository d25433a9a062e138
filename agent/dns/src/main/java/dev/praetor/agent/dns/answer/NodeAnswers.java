package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResourceRecord;
import dev.praetor.agent.dns.message.ResponseCodes;
import dev.praetor.agent.dns.message.UnwritableException;
import dev.praetor.base.go.GoAddress;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.mesh.VirtualIpRange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Answers node queries (semantics.md 10.3 and 10.7). Immutable and pure. */
public final class NodeAnswers {

    private final DnsSettings settings;
    private final Zone zone;

    public NodeAnswers(DnsSettings settings, Zone zone) {
        this.settings = settings;
        this.zone = zone;
    }

    /**
     * Returns whether nodes can have records of this type. Other types get an empty response, whether or not the node
     * exists.
     */
    public static boolean isSupportedType(int type) {
        return switch (type) {
            case RecordTypes.A, RecordTypes.AAAA, RecordTypes.TXT, RecordTypes.ANY -> true;
            default -> false;
        };
    }

    /**
     * Answers a node query.
     *
     * @param node {@code null} if the node does not exist
     */
    public Draft answer(DnsQuestion question, Lookup.Node lookup, @Nullable Node node) throws UnwritableException {
        if (node == null) {
            return zone.nxdomain(question.name());
        }
        Draft draft = Draft.of(ResponseCodes.NO_ERROR);
        if (question.type() != RecordTypes.TXT) {
            addAddress(
                    draft, question, Addresses.in(lookup.datacenter(), settings).of(node, question.type()));
        }
        boolean requested = question.type() == RecordTypes.TXT || question.type() == RecordTypes.ANY;
        Map<String, String> meta = node.meta();
        if (meta != null && (requested || settings.metaInAdditional())) {
            List<ResourceRecord> section = requested ? draft.answers() : draft.additional();
            new TreeMap<>(meta)
                    .forEach((key, value) -> section.add(
                            ResourceRecord.text(question.name(), settings.nodeTtl(), MetaText.of(key, value))));
        }
        return draft;
    }

    private void addAddress(Draft draft, DnsQuestion question, String address) throws UnwritableException {
        byte[] ip = Ip.parse(address);
        if (ip == null) {
            DnsName host = RecordNames.host(address);
            draft.answers().add(ResourceRecord.pointer(question.name(), RecordTypes.CNAME, settings.nodeTtl(), host));
            draft.aliases().add(new Draft.Alias(host, draft.answers(), Draft.Alias.ORIGINAL_TTL));
            return;
        }
        ResourceRecord record = ResourceRecord.address(question.name(), settings.nodeTtl(), ip);
        if (question.type() == RecordTypes.ANY || question.type() == record.type()) {
            draft.answers().add(record);
        }
    }

    /**
     * Answers a {@code virtual} query. As in Consul, types other than A and AAAA get the address too.
     *
     * <p>Only an agent that advertises IPv6 returns addresses of the default IPv6 range. Elsewhere, applications would
     * prefer them although nothing redirects IPv6 connections to the proxy.
     *
     * @param address the server's response, which is empty if the service has no virtual IP
     */
    public Draft virtual(DnsQuestion question, String address) {
        Draft draft = Draft.of(ResponseCodes.NO_ERROR);
        boolean aaaa = question.type() == RecordTypes.AAAA;
        String counterpart = aaaa && settings.ipv6() ? VirtualIpRange.counterpart(address) : null;
        String chosen = counterpart == null ? address : counterpart;
        boolean wrongFamily = GoAddress.isIpv6(chosen) ? question.type() == RecordTypes.A : aaaa;
        byte[] ip = Ip.parse(chosen);
        if (ip != null && !wrongFamily) {
            draft.answers().add(ResourceRecord.address(question.name().toLowerCase(), settings.nodeTtl(), ip));
        }
        return draft;
    }

    /**
     * Answers an {@code addr} query. A record of another type than requested goes in the additional section.
     *
     * @param domain the domain as spelled in the query; the labels before it are lowercased
     */
    public Draft answer(DnsQuestion question, DnsName domain, byte[] address) {
        Draft draft = Draft.of(ResponseCodes.NO_ERROR);
        DnsName owner = question.name().toLowerCase().withSuffix(domain);
        ResourceRecord record = ResourceRecord.address(owner, settings.nodeTtl(), address);
        boolean requested = question.type() == RecordTypes.ANY || question.type() == record.type();
        (requested ? draft.answers() : draft.additional()).add(record);
        return draft;
    }
}
