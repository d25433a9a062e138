package dev.praetor.base.tls;

import static dev.praetor.base.tls.DerReader.BIT_STRING;
import static dev.praetor.base.tls.DerReader.BOOLEAN;
import static dev.praetor.base.tls.DerReader.CONSTRUCTED;
import static dev.praetor.base.tls.DerReader.INTEGER;
import static dev.praetor.base.tls.DerReader.OCTET_STRING;
import static dev.praetor.base.tls.DerReader.PRIMITIVE;
import static dev.praetor.base.tls.DerReader.SEQUENCE;
import static dev.praetor.base.tls.DerReader.require;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the syntax of a certificate's extensions (RFC 5280 section 4.2). The JDK treats a malformed extension as absent
 * unless it is critical, which would lift the restriction that the issuer intended. Pure.
 */
final class CertificateExtensions {

    static final String NAME_CONSTRAINTS = "2.5.29.30";
    static final String POLICY_MAPPINGS = "2.5.29.33";
    static final String POLICY_CONSTRAINTS = "2.5.29.36";
    static final String UNHANDLED = "unhandled critical extension";

    private static final String SUBJECT_KEY_ID = "2.5.29.14";
    private static final String KEY_USAGE = "2.5.29.15";
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String DISTRIBUTION_POINTS = "2.5.29.31";
    private static final String POLICIES = "2.5.29.32";
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";
    private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
    private static final String INHIBIT_ANY_POLICY = "2.5.29.54";
    private static final String AUTHORITY_ACCESS = "1.3.6.1.5.5.7.1.1";

    private CertificateExtensions() {}

    /** Returns an error for an extension that is malformed, or critical and not understood, otherwise {@code null}. */
    static @Nullable String error(X509Certificate certificate) {
        Set<String> critical = Objects.requireNonNullElse(certificate.getCriticalExtensionOIDs(), Set.of());
        Set<String> all = new HashSet<>(critical);
        all.addAll(Objects.requireNonNullElse(certificate.getNonCriticalExtensionOIDs(), Set.of()));
        for (String oid : all) {
            try {
                DerReader value = new DerReader(certificate.getExtensionValue(oid)).read(OCTET_STRING);
                if (!parse(certificate, oid, value) && critical.contains(oid)) {
                    return UNHANDLED;
                }
            } catch (CertificateParsingException malformed) {
                return "malformed extension " + oid;
            }
        }
        return null;
    }

    /** Returns whether the extension may be critical. Those that are read through the JDK must parse there too. */
    private static boolean parse(X509Certificate certificate, String oid, DerReader value)
            throws CertificateParsingException {
        switch (oid) {
            case SUBJECT_KEY_ID -> {
                value.read(OCTET_STRING);
                return false;
            }
            case KEY_USAGE -> {
                keyUsage(value.read(BIT_STRING).rest());
                require(certificate.getKeyUsage() != null);
            }
            case ALTERNATIVE_NAMES -> {
                DerReader names = value.read(SEQUENCE);
                // The JDK throws for an empty list, which OpenSSL's "email:copy" issues and Go accepts.
                require(!names.hasNext() || certificate.getSubjectAlternativeNames() != null);
                return alternativeNames(names);
            }
            case BASIC_CONSTRAINTS -> basicConstraints(value.read(SEQUENCE));
            case NAME_CONSTRAINTS -> {
                // CaConstraints parses these.
            }
            case DISTRIBUTION_POINTS -> distributionPoints(value.read(SEQUENCE));
            case POLICIES -> {
                Set<String> policies = new HashSet<>();
                for (DerReader list = value.read(SEQUENCE); list.hasNext(); ) {
                    require(policies.add(list.read(SEQUENCE).readOid()));
                }
            }
            case POLICY_MAPPINGS -> {
                for (DerReader list = value.read(SEQUENCE); list.hasNext(); ) {
                    DerReader mapping = list.read(SEQUENCE);
                    mapping.readOid();
                    mapping.readOid();
                }
            }
            case AUTHORITY_KEY_ID -> {
                skipAll(value.read(SEQUENCE));
                return false;
            }
            case POLICY_CONSTRAINTS -> {
                for (DerReader counts = value.read(SEQUENCE); counts.hasNext(); ) {
                    counts.readCount(counts.tag() == PRIMITIVE ? PRIMITIVE : PRIMITIVE + 1);
                }
            }
            case EXTENDED_KEY_USAGE -> {
                for (DerReader usages = value.read(SEQUENCE); usages.hasNext(); ) {
                    usages.readOid();
                }
                require(certificate.getExtendedKeyUsage() != null);
            }
            case INHIBIT_ANY_POLICY -> value.readCount(INTEGER);
            case AUTHORITY_ACCESS -> {
                for (DerReader list = value.read(SEQUENCE); list.hasNext(); ) {
                    DerReader access = list.read(SEQUENCE);
                    access.readOid();
                    skipAll(access);
                }
                return false;
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private static void skipAll(DerReader elements) throws CertificateParsingException {
        while (elements.hasNext()) {
            elements.read(elements.tag());
        }
    }

    /** The first byte counts the unused bits of the last one, which must be zero. */
    private static void keyUsage(byte[] bits) throws CertificateParsingException {
        require(bits.length >= 1 && bits[0] >= 0 && bits[0] < Byte.SIZE);
        require(bits.length == 1 ? bits[0] == 0 : (bits[bits.length - 1] & ((1 << bits[0]) - 1)) == 0);
    }

    private static void basicConstraints(DerReader fields) throws CertificateParsingException {
        if (fields.tag() == BOOLEAN) {
            byte[] isCa = fields.read(BOOLEAN).rest();
            require(isCa.length == 1 && (isCa[0] == 0 || isCa[0] == -1));
        }
        if (fields.hasNext()) {
            fields.readCount(INTEGER);
        }
    }

    /** Returns whether any name has a type that can be verified. */
    private static boolean alternativeNames(DerReader names) throws CertificateParsingException {
        boolean known = false;
        while (names.hasNext()) {
            int tag = names.tag();
            DerReader name = names.read(tag);
            switch (tag - PRIMITIVE) {
                case NameSyntax.EMAIL, NameSyntax.DNS -> require(NameSyntax.isAscii(name.text()));
                case NameSyntax.URI -> require(NameSyntax.isUri(name.text()));
                case NameSyntax.IP -> require(NameSyntax.isAddress(name.rest()));
                default -> {
                    continue;
                }
            }
            known = true;
        }
        return known;
    }

    private static void distributionPoints(DerReader points) throws CertificateParsingException {
        while (points.hasNext()) {
            DerReader point = points.read(SEQUENCE);
            if (point.tag() == CONSTRUCTED) {
                skipAll(point.read(CONSTRUCTED).read(CONSTRUCTED));
            }
        }
    }
}
