package dev.praetor.base.pki;

import dev.praetor.base.go.GoQuote;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1IA5String;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.jspecify.annotations.Nullable;

/** The subject alternative names of a certificate or signing request. */
public record SubjectNames(List<String> uris, List<String> dnsNames, List<InetAddress> addresses) {

    public SubjectNames {
        uris = List.copyOf(uris);
        dnsNames = List.copyOf(dnsNames);
        addresses = List.copyOf(addresses);
    }

    public static SubjectNames ofUri(String uri) {
        return new SubjectNames(List.of(uri), List.of(), List.of());
    }

    /** Returns the names of every type. */
    static List<GeneralName> all(@Nullable Extensions extensions) {
        GeneralNames names = GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
        return names == null ? List.of() : List.of(names.getNames());
    }

    /** Keeps the URIs, DNS names and addresses. */
    static SubjectNames of(List<GeneralName> names) throws UnknownHostException {
        List<String> uris = new ArrayList<>();
        List<String> dnsNames = new ArrayList<>();
        List<InetAddress> addresses = new ArrayList<>();
        for (GeneralName name : names) {
            switch (name.getTagNo()) {
                case GeneralName.uniformResourceIdentifier -> uris.add(text(name));
                case GeneralName.dNSName -> dnsNames.add(text(name));
                case GeneralName.iPAddress ->
                    addresses.add(InetAddress.getByAddress(
                            ASN1OctetString.getInstance(name.getName()).getOctets()));
                default -> {}
            }
        }
        return new SubjectNames(uris, dnsNames, addresses);
    }

    private static String text(GeneralName name) {
        return ascii(ASN1IA5String.getInstance(name.getName()).getString());
    }

    /** Encodes the names in Go's order. */
    GeneralNames encode() {
        List<GeneralName> names = new ArrayList<>();
        dnsNames.forEach(name -> names.add(new GeneralName(GeneralName.dNSName, ascii(name))));
        addresses.forEach(ip -> names.add(new GeneralName(GeneralName.iPAddress, new DEROctetString(ip.getAddress()))));
        uris.forEach(uri -> names.add(new GeneralName(GeneralName.uniformResourceIdentifier, ascii(uri))));
        return new GeneralNames(names.toArray(GeneralName[]::new));
    }

    private static String ascii(String name) {
        if (name.chars().anyMatch(c -> c < ' ' || c > '~')) {
            throw new PkiException("subject alternative name " + GoQuote.quote(name) + " is not printable ASCII");
        }
        return name;
    }
}
