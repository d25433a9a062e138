package dev.praetor.agent.discover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Ec2ProviderTest {

    private static final String INSTANCE = """
        <item><instanceId>i-1</instanceId>
          <networkInterfaceSet><item><privateIpAddress>10.9.9.9</privateIpAddress>
            <ipv6AddressesSet><item><ipv6Address>2001:db8::1</ipv6Address></item></ipv6AddressesSet>
          </item></networkInterfaceSet>
          <privateIpAddress>10.0.0.1</privateIpAddress><ipAddress>192.0.2.1</ipAddress>
        </item>
        """;
    private static final String PRIVATE_INSTANCE = "<item><privateIpAddress>10.0.0.2</privateIpAddress></item>";

    private final MockCloud cloud = MockCloud.http();
    private final String entry =
            "provider=aws tag_key=role tag_value=\"consul server\" access_key_id=AKID secret_access_key=s3cr3t"
                    + " endpoint="
                    + cloud.url();

    @AfterEach
    void close() {
        cloud.close();
    }

    private static String page(String instances, String nextToken) {
        return "<?xml version=\"1.0\"?><DescribeInstancesResponse xmlns=\"http://ec2.amazonaws.com/doc/2016-11-15/\">"
                + "<reservationSet><item><instancesSet>" + instances + "</instancesSet></item></reservationSet>"
                + (nextToken.isEmpty() ? "" : "<nextToken>" + nextToken + "</nextToken>")
                + "</DescribeInstancesResponse>";
    }

    private static String error(String code, String message) {
        return "<Response><Errors><Error><Code>" + code + "</Code><Message>" + message
                + "</Message></Error></Errors></Response>";
    }

    @Test
    void readsAllPagesWithSignedRequests() throws Exception {
        cloud.respond(page(INSTANCE, "a+b="), page("", "c"), page(PRIVATE_INSTANCE, ""));

        assertThat(cloud.discover(entry + " region=eu-west-1 session_token=session"))
                .containsExactly("10.0.0.1", "10.0.0.2");

        assertThat(cloud.requests)
                .extracting(request -> request.parameters().get("NextToken"))
                .containsExactly(null, "a+b=", "c");
        for (MockCloud.Received request : cloud.requests) {
            assertThat(request.parameters())
                    .containsEntry("Action", "DescribeInstances")
                    .containsEntry("Filter.1.Name", "tag:role")
                    .containsEntry("Filter.1.Value.1", "consul server")
                    .containsEntry("Filter.2.Name", "instance-state-name")
                    .containsEntry("Filter.2.Value.1", "running");
            assertThat(request.header("X-Amz-Security-Token")).isEqualTo("session");
            assertThat(request.header("Authorization"))
                    .contains("Credential=AKID/")
                    .endsWith(signature(request, "eu-west-1"));
        }
    }

    /** Computes Signature Version 4 from the request as it arrived. */
    private static String signature(MockCloud.Received request, String region) throws GeneralSecurityException {
        String names = request.header("Authorization").replaceAll(".*SignedHeaders=([^,]*).*", "$1");
        String headers = Stream.of(names.split(";", -1))
                .map(name -> name + ":" + request.header(name) + "\n")
                .collect(Collectors.joining());
        String canonical =
                String.join("\n", request.method(), request.path(), "", headers, names, sha256(request.body()));
        String time = request.header("X-Amz-Date");
        List<String> scope = List.of(time.substring(0, 8), region, "ec2", "aws4_request");
        List<String> inputs = new ArrayList<>(scope);
        inputs.add(String.join("\n", "AWS4-HMAC-SHA256", time, String.join("/", scope), sha256(canonical)));
        byte[] key = "AWS4s3cr3t".getBytes(UTF_8);
        for (String input : inputs) {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            key = mac.doFinal(input.getBytes(UTF_8));
        }
        return "Signature=" + HexFormat.of().formatHex(key);
    }

    private static String sha256(String text) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({"public_v4, 192.0.2.1", "public_v6, 2001:db8::1"})
    void skipsInstancesWithoutTheAddressType(String type, String address) throws IOException {
        cloud.respond(page(INSTANCE + PRIVATE_INSTANCE, ""));

        assertThat(cloud.discover(entry + " region=r addr_type=" + type)).containsExactly(address);
    }

    @Test
    void queriesTheMetadataServiceOnlyForAMissingRegion() throws IOException {
        cloud.variables.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", cloud.url());
        cloud.respond("imds-token", "{\"region\": \"ap-south-1\"}", page(INSTANCE, ""), page(INSTANCE, ""));

        cloud.discover(entry);
        cloud.variables.put("AWS_REGION", "us-west-2");
        cloud.discover(entry);

        assertThat(cloud.requests)
                .extracting(request -> request.method() + " " + request.path())
                .containsExactly(
                        "PUT /latest/api/token", "GET /latest/dynamic/instance-identity/document", "POST /", "POST /");
        assertThat(cloud.requests.get(1).header("X-aws-ec2-metadata-token")).isEqualTo("imds-token");
        assertThat(cloud.requests.get(2).header("Authorization")).contains("/ap-south-1/ec2/");
        assertThat(cloud.requests.get(3).header("Authorization")).contains("/us-west-2/ec2/");
    }

    @Test
    void fallsBackToImdsV1UnlessItIsDisabled() throws IOException {
        cloud.variables.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", cloud.url());
        cloud.fail(405, "no tokens", "");
        cloud.respond("{\"region\": \"ap-south-1\"}", page(INSTANCE, ""));
        cloud.discover(entry);
        assertThat(cloud.requests.getLast().header("Authorization")).contains("/ap-south-1/ec2/");

        cloud.variables.put("AWS_EC2_METADATA_V1_DISABLED", "true");
        cloud.fail(405, "no tokens", "");
        assertThatThrownBy(() -> cloud.discover(entry)).hasMessageContaining("/latest/api/token: 405");
    }

    @Test
    void honorsADisabledMetadataService() {
        cloud.variables.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", cloud.url());
        cloud.variables.put("AWS_EC2_METADATA_DISABLED", "true");

        assertThatThrownBy(() -> cloud.discover(entry)).hasMessageContaining("region is required");
        assertThat(cloud.requests).isEmpty();
    }

    @Test
    void retriesThrottlingTwiceWithBackoff() {
        cloud.fail(400, error("Throttling", "Rate exceeded"), "");
        for (int i = 0; i < 2; i++) {
            cloud.fail(503, error("RequestLimitExceeded", "Request limit exceeded."), "");
        }

        assertThatThrownBy(() -> cloud.discover(entry + " region=r"))
                .hasMessageEndingWith("RequestLimitExceeded: Request limit exceeded.");
        assertThat(cloud.sleeps).containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(2));
    }

    @Test
    void reportsADenialWithoutRetriesOrSecrets() {
        cloud.fail(401, error("AuthFailure", "x-amz-security-token:t0ken"), "");

        assertThatThrownBy(() -> cloud.discover(entry + " region=r session_token=t0ken"))
                .hasMessageStartingWith("discover-aws: POST " + cloud.url() + "/: 401")
                .hasMessageEndingWith("AuthFailure: x-amz-security-token:hidden");
        assertThat(cloud.requests).hasSize(1);
    }

    @Test
    void rejectsOtherDocumentsAndEndlessPaging() {
        cloud.respond("<html/>", "<!DOCTYPE a [<!ENTITY b \"c\">]><a>&b;</a>", page("", "same"), page("", "same"));

        assertThatThrownBy(() -> cloud.discover(entry + " region=r")).hasMessageContaining("DescribeInstancesResponse");
        assertThatThrownBy(() -> cloud.discover(entry + " region=r")).hasMessageContaining("invalid XML");
        assertThatThrownBy(() -> cloud.discover(entry + " region=r")).hasMessageContaining("same page token");
    }
}
