package dev.praetor.interop.growth;

import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;

/** Generates the keys, certificates and tokens that templates refer to. */
final class Credentials {

    private Credentials() {}

    static Map<String, String> generate(String trustDomain) throws GeneralSecurityException {
        SigningKey key = SigningKey.generate(new KeySpec(KeySpec.RSA, 2048));
        String uri = "spiffe://" + trustDomain;
        Instant now = Instant.now();
        Instant expiry = now.plus(Duration.ofDays(30));
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair issuer = generator.generateKeyPair();
        String claims = base64("{\"alg\":\"ES256\"}") + "."
                + base64("{\"sub\":\"web\",\"iat\":%d,\"exp\":%d}"
                        .formatted(now.getEpochSecond(), expiry.getEpochSecond()));
        Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initSign(issuer.getPrivate());
        signature.update(claims.getBytes(StandardCharsets.UTF_8));
        return Map.of(
                "$key", key.pem(),
                "$certificate",
                        Issuer.root(key, "example.test", uri, new Issuer.Terms(BigInteger.ONE, now, expiry))
                                .pem(),
                "$leafCsr", SigningRequest.forLeaf(key, SubjectNames.ofUri(uri + "/ns/default/dc/dc1/svc/web")),
                "$caCsr", SigningRequest.forAuthority(key, "secondary", uri),
                "$jwtKey",
                        "-----BEGIN PUBLIC KEY-----\n"
                                + Base64.getEncoder()
                                        .encodeToString(issuer.getPublic().getEncoded())
                                + "\n-----END PUBLIC KEY-----\n",
                "$jwt", claims + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(signature.sign()));
    }

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
