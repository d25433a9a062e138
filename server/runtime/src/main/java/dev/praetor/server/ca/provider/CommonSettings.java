package dev.praetor.server.ca.provider;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.util.Set;

/**
 * The settings that every provider has.
 *
 * @param key the type and size of the CA's own keys
 * @param csrPerSecond the signing rate; 0 for no limit
 * @param csrConcurrency the number of concurrent signatures if the rate is unlimited; 0 for no limit
 */
public record CommonSettings(
        Duration leafTtl,
        Duration intermediateTtl,
        Duration rootTtl,
        KeySpec key,
        double csrPerSecond,
        int csrConcurrency) {

    private static final Duration MIN_LEAF_TTL = Duration.ofHours(1);
    private static final Duration MIN_INTERMEDIATE_TTL = Duration.ofHours(3);
    private static final Duration YEAR = Duration.ofDays(365);

    /**
     * Reads and validates the settings.
     *
     * @throws RpcException with Consul's message if one is invalid
     */
    public static CommonSettings read(ConfigValues values) {
        CommonSettings settings = new CommonSettings(
                values.duration("LeafCertTTL", Duration.ofDays(3)),
                values.duration("IntermediateCertTTL", YEAR),
                values.duration("RootCertTTL", YEAR.multipliedBy(10)),
                new KeySpec(values.text("PrivateKeyType", KeySpec.DEFAULT.type()), (int)
                        values.number("PrivateKeyBits", KeySpec.DEFAULT.bits())),
                values.number("CSRMaxPerSecond", 50),
                (int) values.number("CSRMaxConcurrent", 0));
        if (!values.flag("SkipValidate")) {
            settings.validateLifetimes();
        }
        validate(settings.key);
        return settings;
    }

    private void validateLifetimes() {
        require(
                rootTtl.compareTo(intermediateTtl) >= 0,
                "root cert TTL is set and is not greater than intermediate cert ttl. root cert ttl: "
                        + GoDuration.format(rootTtl) + ", intermediate cert ttl: "
                        + GoDuration.format(intermediateTtl));
        require(
                leafTtl.compareTo(MIN_LEAF_TTL) >= 0,
                "leaf cert TTL must be greater or equal than " + GoDuration.format(MIN_LEAF_TTL));
        require(leafTtl.compareTo(YEAR) <= 0, "leaf cert TTL must be less than " + GoDuration.format(YEAR));
        require(
                intermediateTtl.compareTo(MIN_INTERMEDIATE_TTL) >= 0,
                "Intermediate Cert TTL must be greater or equal than 3h");
        Duration minimum = leafTtl.multipliedBy(3);
        require(
                intermediateTtl.compareTo(minimum) >= 0,
                "Intermediate Cert TTL must be greater or equal than 3 * LeafCertTTL (>=" + GoDuration.format(minimum)
                        + ").");
    }

    private static void validate(KeySpec key) {
        switch (key.type()) {
            case KeySpec.EC ->
                require(
                        Set.of(224, 256, 384, 521).contains(key.bits()),
                        "EC key length must be one of (224, 256, 384, 521) bits");
            case KeySpec.RSA ->
                require(key.bits() == 2048 || key.bits() == 4096, "RSA key length must be 2048 or 4096 bits");
            default -> throw new RpcException("private key type must be either 'ec' or 'rsa'");
        }
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new RpcException(error);
        }
    }
}
