package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResourceRecord;
import dev.praetor.agent.dns.message.ResponseCodes;
import dev.praetor.agent.dns.message.UnwritableException;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import java.util.List;
import java.util.Locale;

/** Answers SOA and NS queries for any name in a domain (semantics.md 10.4). Immutable and pure. */
public final class ApexAnswers {

    private static final int MAXIMUM_SERVERS = 3;

    private final DnsSettings settings;
    private final Zone zone;

    public ApexAnswers(DnsSettings settings, Zone zone) {
        this.settings = settings;
        this.zone = zone;
    }

    /**
     * Answers an SOA or NS query.
     *
     * @param domain the domain as spelled in the query
     * @param servers in order of preference
     */
    public Draft answer(DnsQuestion question, DnsName domain, List<CheckServiceNode> servers)
            throws UnwritableException {
        Draft draft = Draft.of(ResponseCodes.NO_ERROR);
        if (question.type() == RecordTypes.SOA) {
            draft.answers().add(zone.soa(question.name()));
        }
        List<ResourceRecord> section = question.type() == RecordTypes.SOA ? draft.authority() : draft.answers();
        for (CheckServiceNode server : servers) {
            Node node = server.node();
            if (node == null || !isHostName(node.node()) || section.size() == MAXIMUM_SERVERS) {
                continue;
            }
            DnsName name =
                    RecordNames.node(node.node().toLowerCase(Locale.ROOT), settings.datacenter(), domain.toLowerCase());
            section.add(ResourceRecord.pointer(domain, RecordTypes.NS, settings.nodeTtl(), name));
            byte[] ip = Ip.parse(Addresses.LAN.of(node, RecordTypes.ANY));
            if (ip != null) {
                draft.additional().add(ResourceRecord.address(name, settings.nodeTtl(), ip));
            }
        }
        return draft;
    }

    /** Returns whether a name is valid for a name server: only letters, digits and hyphens. */
    private static boolean isHostName(String name) {
        return !name.isEmpty()
                && name.length() <= DnsName.MAX_LABEL_BYTES
                && name.chars()
                        .allMatch(each -> each == '-'
                                || each >= '0' && each <= '9'
                                || each >= 'a' && each <= 'z'
                                || each >= 'A' && each <= 'Z');
    }
}
