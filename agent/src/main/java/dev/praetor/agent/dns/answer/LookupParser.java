package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.message.RecordTypes;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses names in the agent's domains (semantics.md 10.1 and 10.2). Immutable. */
public final class LookupParser {

    private static final Set<String> KINDS =
            Set.of("service", "connect", "virtual", "ingress", "node", "query", "addr");

    /** The datacenter of a peer's nodes, which matches no real datacenter. */
    public static final String OF_A_PEER = "";

    private static final Lookup NOTHING = new Lookup.Nothing();

    private final String ownDatacenter;

    public LookupParser(String ownDatacenter) {
        this.ownDatacenter = ownDatacenter;
    }

    /**
     * Parses a name.
     *
     * @param spelled the labels before the domain
     */
    public Lookup parse(List<String> spelled, int type) {
        List<String> labels =
                spelled.stream().map(label -> label.toLowerCase(Locale.ROOT)).toList();
        for (int at = labels.size() - 1; at >= 0; at--) {
            if (KINDS.contains(labels.get(at))) {
                return parse(labels.get(at), labels.subList(0, at), labels.subList(at + 1, labels.size()));
            }
        }
        // The label "service" may be missing: _web._tcp.consul.
        boolean shortForm = type == RecordTypes.SRV
                && labels.size() >= 2
                && labels.get(0).startsWith("_")
                && labels.get(1).startsWith("_");
        return shortForm ? parse("service", labels.subList(0, 2), labels.subList(2, labels.size())) : branch(labels);
    }

    /**
     * Parses a name that has only locality labels. Resolvers that minimize query names (RFC 9156) must see that it
     * exists (RFC 8020), or they never query the services below it.
     */
    private Lookup branch(List<String> locality) {
        String datacenter = locality.equals(List.of("dc")) ? ownDatacenter : datacenter(locality);
        return datacenter == null ? NOTHING : new Lookup.Branch(datacenter);
    }

    private Lookup parse(String kind, List<String> subject, List<String> locality) {
        if (subject.isEmpty()) {
            return branch(locality);
        }
        if (kind.equals("addr")) {
            return address(subject);
        }
        if (kind.equals("virtual")) {
            if (locality.size() == 1 || isPeer(locality)) {
                return new Lookup.Virtual(subject.getLast(), locality.getFirst());
            }
            return datacenter(locality) == null ? NOTHING : new Lookup.Virtual(subject.getLast(), "");
        }
        String datacenter = datacenter(locality);
        if (kind.equals("connect") && isPeer(locality)) {
            datacenter = ownDatacenter;
        }
        if (kind.equals("node") && isPeer(locality)) {
            return new Lookup.Node(String.join(".", subject), OF_A_PEER);
        }
        if (datacenter == null) {
            return NOTHING;
        }
        return switch (kind) {
            case "service" -> service(subject, datacenter, locality.size() <= 1);
            case "connect" -> new Lookup.Service(subject.getLast(), "", datacenter, true, false);
            case "node" -> new Lookup.Node(String.join(".", subject), datacenter);
            case "query" -> locality.size() > 1 ? NOTHING : new Lookup.Prepared(query(subject), datacenter);
            default -> NOTHING;
        };
    }

    private static Lookup service(List<String> subject, String datacenter, boolean plain) {
        if (subject.size() == 2
                && subject.get(0).startsWith("_")
                && subject.get(1).startsWith("_")) {
            String tag = subject.get(1).substring(1);
            return new Lookup.Service(
                    subject.get(0).substring(1), tag.equals("tcp") ? "" : tag, datacenter, false, plain);
        }
        String tag = String.join(".", subject.subList(0, subject.size() - 1));
        return new Lookup.Service(subject.getLast(), tag, datacenter, false, plain);
    }

    /** A prepared query's name may contain dots. In the RFC 2782 form, the protocol is ignored. */
    private static String query(List<String> subject) {
        boolean service = subject.size() >= 2
                && subject.getFirst().startsWith("_")
                && subject.getLast().startsWith("_");
        return service
                ? String.join(".", subject.subList(0, subject.size() - 1)).substring(1)
                : String.join(".", subject);
    }

    /**
     * Returns the datacenter from a single label or from {@code <name>.dc} pairs, the local datacenter if there are no
     * labels, or {@code null} if they are invalid.
     */
    private @Nullable String datacenter(List<String> locality) {
        if (locality.isEmpty()) {
            return ownDatacenter;
        }
        if (locality.size() == 1) {
            return locality.getFirst();
        }
        boolean pairs = locality.size() == 2 || locality.size() == 4;
        if (!pairs) {
            return null;
        }
        for (int at = 1; at < locality.size(); at += 2) {
            if (!locality.get(at).equals("dc")) {
                return null;
            }
        }
        return locality.get(locality.size() - 2);
    }

    /** Returns whether the labels name a peer. Peering is not implemented. */
    private static boolean isPeer(List<String> locality) {
        return locality.size() == 2 && locality.get(1).equals("peer");
    }

    private static Lookup address(List<String> subject) {
        if (subject.size() != 1) {
            return NOTHING;
        }
        String digits = subject.getFirst();
        if (digits.length() != 8 && digits.length() != 32) {
            return NOTHING;
        }
        try {
            return new Lookup.Address(HexFormat.of().parseHex(digits));
        } catch (IllegalArgumentException e) {
            return NOTHING;
        }
    }
}
