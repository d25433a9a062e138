package dev.praetor.agent.discover;

import dev.praetor.agent.aws.AwsAccess;
import dev.praetor.agent.aws.AwsSdk;
import dev.praetor.agent.discover.CloudEnvironment.Call;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.XmlElement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds running EC2 instances by tag. The SDK only supplies credentials and signs, because its EC2 client is very
 * large.
 */
final class Ec2Provider {

    private static final String PAGE_SIZE = "200";

    private final DiscoverSpec spec;
    private final CloudApi api;

    Ec2Provider(DiscoverSpec spec, CloudApi api) {
        this.spec = spec;
        this.api = api;
    }

    List<String> addresses() throws IOException {
        if (spec.get("service").equals("ecs")) {
            throw new IOException("service=ecs is not supported; use " + DiscoverSpec.USE_COMMAND);
        }
        Map<String, String> form = new HashMap<>(Map.of(
                "Action", "DescribeInstances",
                "Version", "2016-11-15",
                "MaxResults", PAGE_SIZE,
                "Filter.1.Name", "tag:" + spec.require("tag_key"),
                "Filter.1.Value.1", spec.require("tag_value"),
                "Filter.2.Name", "instance-state-name",
                "Filter.2.Value.1", "running"));
        String region = region();
        String domain = region.startsWith("cn-") ? "amazonaws.com.cn" : "amazonaws.com";
        String url = CloudApi.baseUrl(
                        spec.get("endpoint", api.environment().variable("AWS_ENDPOINT_URL_EC2", "AWS_ENDPOINT_URL")),
                        "ec2." + region + "." + domain)
                + "/";
        AwsSdk.require();
        Ec2Signer signer = new Ec2Signer(
                AwsAccess.ofKey(spec.get("access_key_id"), spec.get("secret_access_key"), spec.get("session_token")),
                region,
                api);
        List<String> addresses = new ArrayList<>();
        CloudApi.forEachPage(token -> {
            form.put("NextToken", token);
            XmlElement page = XmlElement.parse(
                    api.send(signer.sign(Call.postForm(url, form))).body());
            if (!page.name().equals("DescribeInstancesResponse")) {
                throw new IOException("the endpoint did not return a DescribeInstancesResponse");
            }
            page.all("reservationSet", "item", "instancesSet", "item")
                    .forEach(instance -> addresses.addAll(addressesOf(instance)));
            return page.text("nextToken").strip();
        });
        return addresses;
    }

    /** As in go-discover, an unknown {@code addr_type} means {@code private_v4}. */
    private List<String> addressesOf(XmlElement instance) {
        return switch (spec.get("addr_type")) {
            case "public_v4" -> List.of(instance.text("ipAddress").strip());
            case "public_v6" ->
                instance.all("networkInterfaceSet", "item", "ipv6AddressesSet", "item").stream()
                        .map(address -> address.text("ipv6Address").strip())
                        .toList();
            default -> List.of(instance.text("privateIpAddress").strip());
        };
    }

    private String region() throws IOException {
        String region = spec.get("region", api.environment().variable("AWS_REGION", "AWS_DEFAULT_REGION"));
        if (region.isEmpty()) {
            region = instanceRegion();
        }
        if (!region.matches("[A-Za-z0-9-]+")) {
            throw new IOException("invalid region " + GoQuote.quote(region));
        }
        return region;
    }

    private String instanceRegion() throws IOException {
        if (api.environment().variable("AWS_EC2_METADATA_DISABLED").equalsIgnoreCase("true")) {
            throw new IOException("region is required, because AWS_EC2_METADATA_DISABLED is true");
        }
        String base = CloudApi.baseUrl(
                api.environment().variable("AWS_EC2_METADATA_SERVICE_ENDPOINT"), "http://169.254.169.254");
        try {
            String url = base + "/latest/dynamic/instance-identity/document";
            return api.json(new Call("GET", url, metadataHeaders(base), "", true, null, ""))
                    .text("region")
                    .strip();
        } catch (IOException failure) {
            throw new IOException(
                    "region is not set, and the metadata service failed: " + failure.getMessage(), failure);
        }
    }

    /** Returns an IMDSv2 token. Like the AWS SDKs, falls back to IMDSv1, which needs none. */
    private Map<String, List<String>> metadataHeaders(String base) throws IOException {
        Call request = Call.metadata("PUT", base + "/latest/api/token", "X-aws-ec2-metadata-token-ttl-seconds", "60");
        try {
            return Map.of(
                    "X-aws-ec2-metadata-token",
                    List.of(api.secret(api.send(request).text())));
        } catch (IOException noToken) {
            if (Thread.currentThread().isInterrupted()
                    || api.environment()
                            .variable("AWS_EC2_METADATA_V1_DISABLED")
                            .equalsIgnoreCase("true")) {
                throw noToken;
            }
            return Map.of();
        }
    }
}
