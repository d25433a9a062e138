package dev.praetor.base.pki;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Principal;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.DLSequence;
import org.bouncycastle.asn1.x500.X500Name;

/**
 * A certificate with an empty subject or issuer. Go accepts it, but the JDK's parser rejects an empty issuer, and an
 * empty subject unless the alternative names are critical. Immutable.
 *
 * <p>The JDK parses a copy in which placeholders replace the empty names, so it still checks and reads everything else.
 * The names, the encoding and the signed bytes come from the original. BouncyCastle's own certificate class would
 * instead accept much else that the JDK rejects.
 */
public final class NamelessCertificate extends X509Certificate {

    private static final long serialVersionUID = 1;

    private final byte[] encoded;
    private final byte[] signed;
    private final X509Certificate copy;
    private final X500Principal issuer;
    private final X500Principal subject;

    private NamelessCertificate(byte[] der, CertificateFactory jdk) throws CertificateException {
        ASN1Encodable[] parts = ASN1Sequence.getInstance(der).toArray();
        ASN1Sequence content = ASN1Sequence.getInstance(parts[0]);
        ASN1Encodable[] fields = content.toArray();
        // The fields are: version (optional), serial number, algorithm, issuer, validity, subject.
        int issuerAt = fields[0] instanceof ASN1TaggedObject ? 3 : 2;
        boolean noIssuer = replaceIfEmpty(fields, issuerAt);
        boolean noSubject = replaceIfEmpty(fields, issuerAt + 2);
        if (!noIssuer && !noSubject) {
            throw new CertificateException("the certificate has both names");
        }
        parts[0] = new DLSequence(fields);
        encoded = der.clone();
        signed = Der.encode(content);
        copy = (X509Certificate) jdk.generateCertificate(new ByteArrayInputStream(Der.encode(new DLSequence(parts))));
        issuer = noIssuer ? new X500Principal("") : copy.getIssuerX500Principal();
        subject = noSubject ? new X500Principal("") : copy.getSubjectX500Principal();
    }

    private static boolean replaceIfEmpty(ASN1Encodable[] fields, int at) {
        boolean empty = ASN1Sequence.getInstance(fields[at]).size() == 0;
        if (empty) {
            fields[at] = new X500Name("CN=placeholder");
        }
        return empty;
    }

    /**
     * Parses a certificate that the JDK has rejected.
     *
     * @throws CertificateException the JDK's rejection, unless empty names are the only reason for it
     */
    public static X509Certificate recover(byte[] der, CertificateFactory jdk, CertificateException rejection)
            throws CertificateException {
        try {
            return Der.parse("malformed certificate", () -> new NamelessCertificate(der, jdk));
        } catch (PkiException malformed) {
            throw rejection;
        }
    }

    @Override
    public void verify(PublicKey key) throws NoSuchAlgorithmException, InvalidKeyException, SignatureException {
        verify(key, Signature.getInstance(getSigAlgName()));
    }

    @Override
    public void verify(PublicKey key, String provider)
            throws NoSuchAlgorithmException, NoSuchProviderException, InvalidKeyException, SignatureException {
        verify(key, Signature.getInstance(getSigAlgName(), provider));
    }

    private void verify(PublicKey key, Signature verifier) throws InvalidKeyException, SignatureException {
        verifier.initVerify(key);
        verifier.update(signed);
        if (!verifier.verify(getSignature())) {
            throw new SignatureException("the signature does not match");
        }
    }

    @Override
    public byte[] getEncoded() {
        return encoded.clone();
    }

    @Override
    public byte[] getTBSCertificate() {
        return signed.clone();
    }

    @Override
    public X500Principal getIssuerX500Principal() {
        return issuer;
    }

    @Override
    public X500Principal getSubjectX500Principal() {
        return subject;
    }

    @Override
    @Deprecated
    public Principal getIssuerDN() {
        return issuer;
    }

    @Override
    @Deprecated
    public Principal getSubjectDN() {
        return subject;
    }

    @Override
    public void checkValidity() throws CertificateExpiredException, CertificateNotYetValidException {
        copy.checkValidity();
    }

    @Override
    public void checkValidity(Date date) throws CertificateExpiredException, CertificateNotYetValidException {
        copy.checkValidity(date);
    }

    @Override
    public byte[] getExtensionValue(String oid) {
        return copy.getExtensionValue(oid);
    }

    @Override
    public int getVersion() {
        return copy.getVersion();
    }

    @Override
    public BigInteger getSerialNumber() {
        return copy.getSerialNumber();
    }

    @Override
    public Date getNotBefore() {
        return copy.getNotBefore();
    }

    @Override
    public Date getNotAfter() {
        return copy.getNotAfter();
    }

    @Override
    public PublicKey getPublicKey() {
        return copy.getPublicKey();
    }

    @Override
    public byte[] getSignature() {
        return copy.getSignature();
    }

    @Override
    public String getSigAlgName() {
        return copy.getSigAlgName();
    }

    @Override
    public String getSigAlgOID() {
        return copy.getSigAlgOID();
    }

    @Override
    public byte[] getSigAlgParams() {
        return copy.getSigAlgParams();
    }

    @Override
    public boolean[] getIssuerUniqueID() {
        return copy.getIssuerUniqueID();
    }

    @Override
    public boolean[] getSubjectUniqueID() {
        return copy.getSubjectUniqueID();
    }

    @Override
    public boolean[] getKeyUsage() {
        return copy.getKeyUsage();
    }

    @Override
    public List<String> getExtendedKeyUsage() throws CertificateParsingException {
        return copy.getExtendedKeyUsage();
    }

    @Override
    public int getBasicConstraints() {
        return copy.getBasicConstraints();
    }

    @Override
    public Collection<List<?>> getSubjectAlternativeNames() throws CertificateParsingException {
        return copy.getSubjectAlternativeNames();
    }

    @Override
    public Collection<List<?>> getIssuerAlternativeNames() throws CertificateParsingException {
        return copy.getIssuerAlternativeNames();
    }

    @Override
    public boolean hasUnsupportedCriticalExtension() {
        return copy.hasUnsupportedCriticalExtension();
    }

    @Override
    public Set<String> getCriticalExtensionOIDs() {
        return copy.getCriticalExtensionOIDs();
    }

    @Override
    public Set<String> getNonCriticalExtensionOIDs() {
        return copy.getNonCriticalExtensionOIDs();
    }

    @Override
    public String toString() {
        return "NamelessCertificate[serial=" + getSerialNumber() + "]";
    }
}
