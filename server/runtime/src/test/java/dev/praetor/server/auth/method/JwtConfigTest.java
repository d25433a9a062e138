package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.json.JsonTree;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Validation of the {@code jwt} Config, as in Consul. {@code @key} is a placeholder for a public key. */
final class JwtConfigTest {

    private static final String KEY = "\"" + Signer.of("ES256").pem().replace("\n", "\\n") + "\"";

    @SuppressWarnings("unchecked") // the JSON is an object
    private static void create(String config) throws MethodException {
        String json = config.replace("@key", KEY).replace('\'', '"');
        AuthMethods.of(
                "jwt", (Map<String, Object>) JsonTree.parse(json.getBytes(StandardCharsets.UTF_8)), TestTools.create());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'JWTValidationPubKeys':@key}",
                "{'jwtvalidationpubkeys':[@key],'boundissuer':'x'}",
                "{'JWTValidationPubKeys':[@key],'BoundAudiences':'a,b','BoundIssuer':1.5}",
                "{'JWTValidationPubKeys':[@key],'BoundAudiences':[1,true,null,2.5],'BoundIssuer':null}",
                "{'JWTValidationPubKeys':[@key],'BoundAudiences':{},'ClaimMappings':[]}",
                "{'JWTValidationPubKeys':[@key],'ClaimMappings':[{'a':'b'},{'c':'d'}]}",
                "{'JWTValidationPubKeys':[@key],'ClaimMappings':{'a':'bad name'},'ListClaimMappings':{'b':'bad name'}}",
                "{'JWTValidationPubKeys':[@key],'ClockSkewLeeway':30.7,'ExpirationLeeway':true}",
                "{'JWTValidationPubKeys':[@key],'ClockSkewLeeway':'0x10','NotBeforeLeeway':''}",
                "{'JWTValidationPubKeys':[@key],'JWTSupportedAlgs':['RS256','ES512']}",
            })
    void acceptsTheSameConfigsAsConsul(String config) {
        assertThatCode(() -> create(config)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{} | exactly one of 'JWTValidationPubKeys', 'JWKSURL', or 'OIDCDiscoveryURL' must be set for type"
                        + " \"jwt\"",
                "{'JWTValidationPubKeys':[@key],'JWKSURL':'xx'} | exactly one of"
                        + " 'JWTValidationPubKeys', 'JWKSURL', or 'OIDCDiscoveryURL' must be set for type \"jwt\"",
                "{'JWTValidationPubKeys':[@key],'JWKSCACert':'x'} | 'JWKSCACert' should not be set unless 'JWKSURL' is"
                        + " set",
                "{'JWTValidationPubKeys':[@key],'OIDCDiscoveryCACert':'x'} | 'OIDCDiscoveryCACert' should not be set"
                        + " unless 'OIDCDiscoveryURL' is set",
                "{'JWKSURL':'xx','JWKSCACert':'x'} | error checking JWKSCACert: could not parse CA"
                        + " PEM value successfully",
                "{'JWTValidationPubKeys':[@key],'JWTSupportedAlgs':['HS256']} | Invalid supported algorithm: HS256",
                "{'JWTValidationPubKeys':[@key],'JWTSupportedAlgs':['EdDSA']} | Invalid supported algorithm: EdDSA",
                "{'JWTValidationPubKeys':[@key],'ClaimMappings':{'a':'n','b':'n'}} | ClaimMappings contains multiple"
                        + " mappings for key \"n\"",
                "{'JWTValidationPubKeys':[@key],'ListClaimMappings':{'a':'n','b':'n'}} | ListClaimMappings contains"
                        + " multiple mappings for key \"n\"",
            })
    void rejectsInconsistentSettings(String config, String message) {
        assertThatThrownBy(() -> create(config)).hasMessage(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'b':1,'a':1               | '' has invalid keys: a, b",
                "'BoundAudiences':{'a':'b'} | 'BoundAudiences[0]' expected type 'string', got unconvertible type"
                        + " 'map[string]interface {}', value: 'map[a:b]'",
                "'BoundIssuer':['a']       | 'BoundIssuer' expected type 'string', got unconvertible type '[]interface"
                        + " {}', value: '[a]'",
                "'ClaimMappings':['a']     | 'ClaimMappings[0]' expected a map, got 'string'",
                "'ClaimMappings':'a'       | 'ClaimMappings' expected a map, got 'string'",
                "'ClaimMappings':{'d':[1]} | 'ClaimMappings[d]' expected type 'string', got unconvertible type"
                        + " '[]interface {}', value: '[1]'",
                "'ClockSkewLeeway':'30s'   | cannot parse 'ClockSkewLeeway' as int: strconv.ParseInt: parsing \"30s\":"
                        + " invalid syntax",
                "'ClockSkewLeeway':[1]     | 'ClockSkewLeeway' expected type 'time.Duration', got unconvertible type"
                        + " '[]interface {}', value: '[1]'",
            })
    void reportsTypeErrors(String field, String message) {
        assertThatThrownBy(() -> create("{'JWTValidationPubKeys':[@key]," + field + "}"))
                .hasMessage("error decoding config: 1 error(s) decoding:\n\n* " + message);
    }

    @Test
    void reportsAllTypeErrorsSorted() {
        assertThatThrownBy(() -> create("{'q':1,'ClockSkewLeeway':'x','BoundIssuer':{'a':1}}"))
                .hasMessage("error decoding config: 3 error(s) decoding:\n\n"
                        + "* '' has invalid keys: q\n"
                        + "* 'BoundIssuer' expected type 'string', got unconvertible type 'map[string]interface {}', "
                        + "value: 'map[a:1]'\n"
                        + "* cannot parse 'ClockSkewLeeway' as int: strconv.ParseInt: parsing \"x\": invalid syntax");
    }

    @Test
    void rejectsMalformedKeys() {
        String prefix = "error parsing public key JWTValidationPubKeys[1]: ";
        assertThatThrownBy(() -> create("{'JWTValidationPubKeys':[@key,'zzz']}"))
                .hasMessage(prefix + "data does not contain any valid RSA, ECDSA, or ED25519 public keys");
        assertThatThrownBy(() -> create("{'JWTValidationPubKeys':[@key,'-----BEGIN PUBLIC KEY-----\\nAAAA\\n"
                        + "-----END PUBLIC KEY-----\\n']}"))
                .hasMessage(prefix + "x509: malformed certificate");
        assertThatThrownBy(() -> create("{'JWTValidationPubKeys':[@key,'-----BEGIN PUBLIC KEY-----\\nMAMCAQE=\\n"
                        + "-----END PUBLIC KEY-----\\n']}"))
                .hasMessage(prefix + "x509: malformed tbs certificate");
    }

    @Test
    void rejectsUnknownMethodTypes() {
        assertThatThrownBy(() -> AuthMethods.of("ldap", Map.of(), TestTools.create()))
                .hasMessage("Type should be one of: [aws-iam jwt kubernetes]");
    }
}
