package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResourceRecord;
import dev.praetor.agent.dns.message.ResponseCodes;
import dev.praetor.agent.dns.message.UnwritableException;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.ServiceNode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Answers reverse lookups (semantics.md 10.10). Immutable and pure. */
public final class ReverseAnswers {

    private static final DnsName ARPA = Objects.requireNonNull(DnsName.parse("arpa."));
    private static final DnsName VERSION_4 = Objects.requireNonNull(DnsName.parse("in-addr.arpa."));
    private static final DnsName VERSION_6 = Objects.requireNonNull(DnsName.parse("ip6.arpa."));

    private final DnsSettings settings;
    private final Zone zone;

    public ReverseAnswers(DnsSettings settings, Zone zone) {
        this.settings = settings;
        this.zone = zone;
    }

    /** Returns whether a name is in the {@code arpa} domain, even if it is malformed. */
    public static boolean isReverse(DnsName name) {
        return name.isAtOrBelow(ARPA);
    }

    /** Returns the address of a reverse name in canonical form (RFC 5952), or {@code null} if the name is malformed. */
    public static @Nullable String address(DnsName name) {
        if (name.isAtOrBelow(VERSION_4)) {
            String text = String.join(".", name.labelsBefore(VERSION_4).reversed());
            byte[] bytes = Ip.parse(text);
            return bytes == null || bytes.length != 4 ? null : text;
        }
        return name.isAtOrBelow(VERSION_6) ? ipv6Address(name.labelsBefore(VERSION_6)) : null;
    }

    private static @Nullable String ipv6Address(List<String> labels) {
        if (labels.size() != 32) {
            return null;
        }
        StringBuilder text = new StringBuilder(40);
        for (int i = 31; i >= 0; i--) {
            String digit = labels.get(i).toLowerCase(Locale.ROOT);
            if (digit.length() != 1 || Character.digit(digit.charAt(0), 16) < 0) {
                return null;
            }
            text.append(digit).append(i > 0 && i % 4 == 0 ? ":" : "");
        }
        byte[] bytes = Ip.parse(text.toString());
        // IPv4 addresses are valid only under in-addr.arpa.
        return bytes == null || bytes.length == 4 ? null : Ip.text(bytes);
    }

    /** Returns the node with the given address in any notation, or {@code null}. */
    public static @Nullable Node nodeAt(String address, List<Node> nodes) {
        byte[] expected = Ip.parse(address);
        for (Node node : nodes) {
            String nodeAddress = node.address();
            // Only IPv6 addresses can be written in several ways.
            if (nodeAddress.equals(address)
                    || nodeAddress.indexOf(':') >= 0 && Arrays.equals(Ip.parse(nodeAddress), expected)) {
                return node;
            }
        }
        return null;
    }

    /** Answers with a node's name. */
    public Draft node(DnsQuestion question, Node node) throws UnwritableException {
        return pointerTo(
                question,
                RecordNames.node(
                        node.node(), settings.datacenter(), settings.domain().toLowerCase()));
    }

    /** Answers with a service's name. */
    public Draft service(DnsQuestion question, ServiceNode instance) throws UnwritableException {
        return pointerTo(
                question,
                RecordNames.service(
                        instance.serviceName(),
                        settings.datacenter(),
                        settings.domain().toLowerCase()));
    }

    private Draft pointerTo(DnsQuestion question, DnsName name) {
        Draft draft = Draft.of(ResponseCodes.NO_ERROR);
        draft.answers().add(ResourceRecord.pointer(question.name(), RecordTypes.PTR, 0, name));
        addAuthority(draft, question);
        return draft;
    }

    /** Answers that no node or service has the address. */
    public Draft nxdomain(DnsQuestion question) {
        Draft draft = Draft.of(ResponseCodes.NAME_ERROR);
        draft.authority().add(zone.soa());
        addAuthority(draft, question);
        return draft;
    }

    private void addAuthority(Draft draft, DnsQuestion question) {
        if (question.type() == RecordTypes.SOA) {
            draft.authority().add(zone.soa());
        }
    }
}
