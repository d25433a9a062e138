package dev.praetor.cli.client;

import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.math.ec.ECCurve;
import org.bouncycastle.math.ec.custom.sec.SecP256R1Curve;

/** The P-256 curve, in the types of the JDK and of Bouncy Castle. */
final class P256 {

    static final ECParameterSpec SPEC = spec();
    static final ECDomainParameters DOMAIN = domain();

    private P256() {}

    private static ECParameterSpec spec() {
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec("secp256r1"));
            return parameters.getParameterSpec(ECParameterSpec.class);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK supports P-256", e);
        }
    }

    private static ECDomainParameters domain() {
        ECCurve curve = new SecP256R1Curve();
        ECPoint generator = SPEC.getGenerator();
        return new ECDomainParameters(
                curve, curve.createPoint(generator.getAffineX(), generator.getAffineY()), SPEC.getOrder());
    }

    static boolean matches(AlgorithmParameterSpec parameters) {
        return parameters instanceof ECParameterSpec spec
                && spec.getCurve().equals(SPEC.getCurve())
                && spec.getGenerator().equals(SPEC.getGenerator());
    }
}
