package dev.praetor.cli.command.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.aws.AwsAccess;
import dev.praetor.agent.aws.AwsCaller;
import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected signatures are those of Consul 1.21.4 for the same credentials and times. */
class AwsBearerTokenTest {

    /** Always has a key, so the credential chain does not run. AwsTest covers the chain. */
    private static AwsCaller caller(String sessionToken, Instant now) throws IOException {
        return new AwsCaller(
                AwsAccess.ofKey("AKIAX", "sec", sessionToken),
                "default",
                "eu-west-1",
                Clock.fixed(now, ZoneOffset.UTC),
                "");
    }

    private static Terminal terminal(String... variables) {
        Map<String, String> environment = new HashMap<>();
        for (String variable : variables) {
            environment.put(variable.split("=", 2)[0], variable.split("=", 2)[1]);
        }
        PrintStream none = new PrintStream(PrintStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new Terminal(new ByteArrayInputStream(new byte[0]), none, none, environment);
    }

    private static String part(String token, String name) {
        Map<String, Object> parts = Fields.object(JsonTree.parse(token.getBytes(StandardCharsets.UTF_8)));
        return new String(Base64.getDecoder().decode(Fields.text(parts, name)), StandardCharsets.UTF_8);
    }

    @Test
    void signsGetCallerIdentity() throws LoginException, IOException {
        String token = new AwsBearerToken(
                        caller("", Instant.parse("2026-12-23T16:27:34Z")),
                        AwsRegion.of("us-east-1", "", "default", terminal()),
                        "")
                .sign();
        assertThat(token).startsWith("{\"iam_http_request_method\":\"POST\",\"iam_request_body\":\"");
        assertThat(part(token, "iam_request_url")).isEqualTo("https://sts.us-east-1.amazonaws.com/");
        assertThat(part(token, "iam_request_body")).isEqualTo("Action=GetCallerIdentity&Version=2011-06-15");
        assertThat(part(token, "iam_request_headers"))
                .isEqualTo(
                        "{\"Authorization\":[\"AWS4-HMAC-SHA256 Credential=AKIAX/20261223/us-east-1/sts/aws4_request,"
                                + " SignedHeaders=content-length;content-type;host;x-amz-date,"
                                + " Signature=22bbc0ec8ce902a45845a2cdde6951936cb75840aee0a3bbff40b0cf916ddbc1\"],\"Content-Length\":[\"43\"],\"Content-Type\":[\"application/x-www-form-urlencoded;"
                                + " charset=utf-8\"],\"X-Amz-Date\":[\"20261223T162734Z\"]}");
    }

    @Test
    void signsWithASessionTokenServerIdAndCustomEndpoint() throws LoginException, IOException {
        String token = new AwsBearerToken(
                        caller("tok", Instant.parse("2026-12-23T16:27:35Z")),
                        AwsRegion.of("us-east-1", "http://127.0.0.1:1/x", "default", terminal()),
                        "srv")
                .sign();
        assertThat(part(token, "iam_request_url")).isEqualTo("http://127.0.0.1:1/x/");
        assertThat(part(token, "iam_request_headers"))
                .contains(
                        "x-amz-date;x-amz-security-token;x-consul-iam-serverid, Signature="
                                + "44345953801d7b4e93a0da6d1c1dc1730c3964255ea53166880fb07f99efb99d",
                        "\"X-Amz-Security-Token\":[\"tok\"],\"X-Consul-Iam-Serverid\":[\"srv\"]");
    }

    @ParameterizedTest
    @CsvSource({
        "arn:aws:iam::1234567890:user/team/bob, Action=GetUser&UserName=bob&Version=2010-05-08,"
                + " d55c6fc51a3690c3b79cc50c83ceb7014a5c2431b01bac0df9097dcfd6c605e8",
        "arn:aws:sts::1234567890:assumed-role/my-role/session, Action=GetRole&RoleName=my-role&Version=2010-05-08,"
                + " 854548e5b8706f79159e1aa9367df87d9a5b243ab0b926115ff3fdd1cb6f45fd"
    })
    void signsTheRequestForTheUserOrRoleToo(String arn, String body, String signature)
            throws LoginException, IOException {
        AwsCaller signer = caller("", Instant.parse("2026-12-23T18:38:07Z"));
        AwsRegion region = AwsRegion.of("eu-west-1", "http://127.0.0.1:8500", "default", terminal());
        String headers =
                part(new AwsBearerToken(signer, region, "srv").signWith(AwsEntity.of(arn)), "iam_request_headers");
        assertThat(headers)
                .contains("\"X-Consul-Iam-Getentity-Body\":[\"" + body.replace("&", "\\u0026") + "\"]")
                .contains("Signature=" + signature, "x-consul-iam-getentity-url;x-consul-iam-serverid, Signature=");
    }

    @Test
    void rejectsPrincipalsOtherThanUsersAndRoles() {
        assertThatThrownBy(() -> AwsEntity.of("arn:aws:iam::1234567890:root"))
                .hasMessage("Error with aws-iam auth method: unrecognized arn: \"root\" contains fewer than 2"
                        + " slash-separated parts");
        assertThatThrownBy(() -> AwsEntity.of("arn:aws:sts::1:federated-user/bob"))
                .hasMessage("Error with aws-iam auth method: unrecognized principal type: \"federated-user\"");
    }

    @Test
    void resolvesRegionalEndpoints() throws LoginException, IOException {
        assertThat(AwsRegion.of("", "", "default", terminal("AWS_DEFAULT_REGION=cn-north-1"))
                        .endpoint())
                .hasToString("https://sts.cn-north-1.amazonaws.com.cn/");
        AwsRegion global = AwsRegion.of("aws-global", "", "default", terminal());
        assertThat(global.endpoint()).hasToString("https://sts.amazonaws.com/");
        assertThat(global.name()).isEqualTo("us-east-1");
        assertThat(AwsRegion.of("r", "https://sts.test:443", "default", terminal())
                        .endpoint())
                .hasToString("https://sts.test/");
        assertThatThrownBy(() -> AwsRegion.of("r", "here", "default", terminal()))
                .hasMessageContaining("here is not a valid URL");
    }

    @Test
    void signsHeadersWithRunsOfSpacesCollapsed() throws IOException {
        AwsCaller signer = caller("", Instant.EPOCH);
        URI url = URI.create("http://127.0.0.1:1/");

        assertThat(signer.sign(url, "sts", "r", "", Map.of("X-Id", "a  \t b")))
                .containsEntry("X-Id", List.of("a  \t b"))
                .containsEntry(
                        "Authorization",
                        signer.sign(url, "sts", "r", "", Map.of("X-Id", "a b")).get("Authorization"));
    }
}
