package dev.praetor.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class P256ProviderTest {

    private static final String ALGORITHM = "SHA256withECDSA";
    private static final byte[] MESSAGE = {1, 2, 3};

    private final Provider provider = new P256Provider();
    private final Provider jdk = Security.getProvider("SunEC");

    @Test
    void agreesWithTheJdk() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(P256.SPEC);
        KeyPair keys = generator.generateKeyPair();
        Signature ours = Signature.getInstance(ALGORITHM, provider);
        Signature theirs = Signature.getInstance(ALGORITHM, jdk);
        byte[] signed = sign(theirs, keys);

        assertThat(verifies(theirs, keys, sign(ours, keys))).isTrue();
        assertThat(verifies(ours, keys, signed)).isTrue();
        assertThat(verifies(ours, generator.generateKeyPair(), signed)).isFalse();
        assertThat(verifies(ours, keys, Arrays.copyOf(signed, signed.length + 1)))
                .isFalse();
        assertThat(verifies(ours, keys, new byte[] {0x30, 6, 2, 1, 0, 2, 1, 0}))
                .as("r = s = 0")
                .isFalse();
    }

    @Test
    void leavesOtherCurvesToTheJdk() throws GeneralSecurityException {
        P256Provider.install();
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp384r1"));
        KeyPair keys = generator.generateKeyPair();
        Signature verifier = Signature.getInstance(ALGORITHM);

        assertThat(verifies(verifier, keys, sign(Signature.getInstance(ALGORITHM), keys)))
                .isTrue();
        assertThat(verifier.getProvider().getName()).isEqualTo("SunEC");
    }

    private static byte[] sign(Signature signer, KeyPair keys) throws GeneralSecurityException {
        signer.initSign(keys.getPrivate());
        signer.update(MESSAGE);
        return signer.sign();
    }

    private static boolean verifies(Signature verifier, KeyPair keys, byte[] signed) throws GeneralSecurityException {
        verifier.initVerify(keys.getPublic());
        verifier.update(MESSAGE);
        return verifier.verify(signed);
    }
}
