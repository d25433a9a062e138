package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The trust domain and root certificates of a peer's mesh. */
@GoStruct("PeeringTrustBundle")
public record TrustBundle(
        String trustDomain,
        String peerName,
        @Key("RootPEMs") @Nullable List<String> rootPems,
        String exportedPartition,
        @Unsigned long createIndex,
        @Unsigned long modifyIndex) {

    /** Returns the roots, each ending with a newline. */
    public List<String> roots() {
        return rootPems == null
                ? List.of()
                : rootPems.stream()
                        .map(pem -> pem.endsWith("\n") ? pem : pem + "\n")
                        .toList();
    }

    /**
     * Returns whether an intention for one trust domain could match identities of the other. Intentions become regular
     * expressions in which, as in Consul, the domain's dots match any character.
     */
    public static boolean overlap(String domain, String other) {
        return domain.length() == other.length()
                && IntStream.range(0, domain.length())
                        .allMatch(at -> domain.charAt(at) == '.'
                                || other.charAt(at) == '.'
                                || domain.regionMatches(true, at, other, at, 1));
    }
}
