package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.json.JsonText;
import dev.praetor.base.proxy.ProxySettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Logins with signed requests, against two local test servers. {@code aws} is the configured endpoint.
 * {@code signedFor} is the host that requests are signed for, and must never receive one. The expected messages are
 * Consul's.
 */
final class AwsMethodTest {

    private static final String USER = "arn:aws:iam::1234567890:user/bob";
    private static final String ROLE = "arn:aws:iam::1234567890:role/some/path/my-role";
    private static final String GET_CALLER_IDENTITY = "Action=GetCallerIdentity&Version=2011-06-15";
    private static final String AUTHORIZATION = "'Authorization':['AWS4-HMAC-SHA256 Credential=AKI/x, "
            + "SignedHeaders=host;x-amz-date;x-consul-iam-serverid, Signature=abc']";

    private SmallServer aws;
    private SmallServer signedFor;

    @BeforeEach
    void start() throws Exception {
        aws = SmallServer.start();
        signedFor = SmallServer.start();
        respondWithCaller(USER, "AIDA");
    }

    @AfterEach
    void assertSignedHostReceivedNothing() {
        assertThat(signedFor.requests()).isEmpty();
        aws.close();
        signedFor.close();
    }

    private void respondWithCaller(String arn, String id) {
        respondAsSts("<GetCallerIdentityResponse xmlns=\"urn:sts\"><GetCallerIdentityResult><Arn>" + arn
                + "</Arn><UserId>" + id
                + "</UserId><Account>1234567890</Account></GetCallerIdentityResult></GetCallerIdentityResponse>");
    }

    private void respondAsSts(String xml) {
        aws.respond("/", 200, "text/xml", xml);
    }

    private void respondWithRole(String arn, String id) {
        aws.respond(
                "/iam",
                200,
                "text/xml",
                "<GetRoleResponse><GetRoleResult><Role><Arn>" + arn + "</Arn><Path>/some/path/</Path><RoleId>" + id
                        + "</RoleId><Tags><member><Key>env</Key><Value>prod</Value></member><member><Key>x</Key><Value>y"
                        + "</Value></member></Tags></Role></GetRoleResult></GetRoleResponse>");
    }

    private AuthMethod method(Map<String, @Nullable Object> extraConfig) throws MethodException {
        Map<String, @Nullable Object> config =
                new HashMap<>(Map.of("STSEndpoint", aws.url(), "IAMEndpoint", aws.url()));
        config.put("BoundIAMPrincipalARNs", List.of(USER, "arn:aws:iam::1234567890:role/my-role"));
        config.putAll(extraConfig);
        return AuthMethods.of("aws-iam", config, TestTools.create());
    }

    private AuthMethod methodWithEntityDetails() throws MethodException {
        return method(Map.of(
                "BoundIAMPrincipalARNs", List.of("arn:aws:iam::1234567890:role/some/*"),
                "EnableIAMEntityDetails", true,
                "IAMEntityTags", List.of("env", "none")));
    }

    private String token(String headers) {
        return token("POST", signedFor.url() + "/", "{" + headers + "}", GET_CALLER_IDENTITY);
    }

    private static String token(String method, String url, String headers, String body) {
        return "{\"iam_http_request_method\":\"" + method + "\",\"iam_request_url\":\"" + base64(url)
                + "\",\"iam_request_headers\":\"" + base64(headers.replace('\'', '"')) + "\",\"iam_request_body\":\""
                + base64(body) + "\"}";
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** A token with a second request in its headers. */
    private String detailedToken(String action) {
        StringBuilder headers = new StringBuilder("'X-Consul-Iam-Getentity-Method':['POST'],");
        headers.append("'X-Consul-Iam-Getentity-Url':['")
                .append(signedFor.url())
                .append("/iam'],");
        headers.append("'X-Consul-Iam-Getentity-Body':['").append(action).append("'],");
        StringBuilder inner = new StringBuilder();
        JsonText.quote(inner, "{\"X-Amz-Date\":[\"today\"]}");
        headers.append("'X-Consul-Iam-Getentity-Headers':[").append(inner).append("]");
        return token(headers.toString());
    }

    @Test
    void sendsTheSignedRequestOnlyToTheConfiguredEndpoint() throws MethodException {
        Identity identity = method(Map.of())
                .login(token("'X-Amz-Date':['today'],'Foo':['a','b'],'Host':['x'],'Content-Length':['3'],"
                        + "'Transfer-Encoding':['chunked']," + AUTHORIZATION));

        assertThat(identity.projected())
                .isEqualTo(Map.of("entity_name", "bob", "entity_id", "AIDA", "account_id", "1234567890"));
        assertThat(aws.requests()).hasSize(1);
        SmallServer.Received received = aws.requests().getFirst();
        assertThat(received.method()).isEqualTo("POST");
        assertThat(received.body()).isEqualTo(GET_CALLER_IDENTITY);
        assertThat(received.headers().get("Host"))
                .containsExactly(signedFor.url().substring("http://".length()));
        assertThat(received.headers().get("X-Amz-Date")).containsExactly("today");
        assertThat(received.headers().get("Foo")).containsExactly("a", "b");
        assertThat(received.headers()).doesNotContainKey("Transfer-encoding");
    }

    @Test
    void keepsPathAndQueryThatWereSigned() throws MethodException {
        aws.respond("/base/p/a%20th?x=1&y=%2f", 403, "text/xml", "<e/>");
        AuthMethod method = method(Map.of("STSEndpoint", aws.url() + "/base/"));

        assertThatThrownBy(() -> method.login(
                        token("POST", signedFor.url() + "/p/a%20th?x=1&y=%2f#there", "null", GET_CALLER_IDENTITY)))
                .hasMessage("received error code 403: <e/>");
    }

    @Test
    void allowsOnlyAwsHostsByDefault() throws MethodException {
        AuthMethod method = method(Map.of("STSEndpoint", ""));

        assertThatThrownBy(() -> method.login(token("")))
                .hasMessage("invalid request URL \"" + signedFor.url() + "\": not an AWS sts endpoint");
        assertThat(aws.requests()).isEmpty();
    }

    @Test
    void tunnelsToTheEndpointThroughTheHttpsProxy() throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<String> requestLine = new FutureTask<>(() -> denyTunnel(proxy));
            Thread.startVirtualThread(requestLine);
            MethodTools tools = TestTools.create();
            ProxySettings proxies = ProxySettings.of(Map.of("HTTPS_PROXY", "127.0.0.1:" + proxy.getLocalPort()));
            AuthMethod method = AuthMethods.of(
                    "aws-iam",
                    Map.of("STSEndpoint", "https://sts.test", "BoundIAMPrincipalARNs", List.of(USER)),
                    new MethodTools(tools.clock(), tools.timers(), proxies));

            assertThatThrownBy(() -> method.login(token("")))
                    .hasMessageEndingWith("Post \"https://sts.test/\": Forbidden");
            assertThat(requestLine.get()).isEqualTo("CONNECT sts.test:443 HTTP/1.1");
        }
    }

    /** Responds to one request with 403, and returns its request line. */
    private static String denyTunnel(ServerSocket proxy) throws IOException {
        try (Socket client = proxy.accept()) {
            List<String> head = new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            client.getOutputStream().write("HTTP/1.1 403 Forbidden\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return head.getFirst();
        }
    }

    @Test
    void doesNotFollowRedirects() throws MethodException {
        aws.respond(
                "/",
                new SmallServer.Response(
                        307, Map.of("Content-Type", "text/xml", "Location", signedFor.url() + "/"), "<moved/>"));

        assertThatThrownBy(() -> method(Map.of()).login(token(""))).hasMessage("received error code 307: <moved/>");
    }

    @Test
    void identifiesAnAssumedRoleByRoleName() throws MethodException {
        respondWithCaller("arn:aws:sts::1234567890:assumed-role/my-role/session", "AROA:session");

        Identity identity = method(Map.of()).login(token(""));
        assertThat(identity.subject()).isEqualTo("arn:aws:iam::1234567890:role/my-role");
        assertThat(identity.projected())
                .isEqualTo(Map.of("entity_name", "my-role", "entity_id", "AROA", "account_id", "1234567890"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "x                            | unrecognized arn: contains 1 colon-separated parts, expected 6",
                "a:b:c:d:e:f                  | unrecognized arn: does not begin with \"arn:\"",
                "arn::iam::1:user/x           | unrecognized arn: \"arn::iam::1:user/x\" is missing the partition",
                "arn:aws:s3::1:user/x         | unrecognized service: s3, not one of iam or sts",
                "arn:aws:iam:::user/x         | unrecognized arn: \"arn:aws:iam:::user/x\" is missing the account"
                        + " number",
                "arn:aws:iam::1:user          | unrecognized arn: \"user\" contains fewer than 2 slash-separated parts",
                "arn:aws:iam::1:group/x       | unrecognized principal type: \"group\"",
                "arn:aws:iam::1:user/         | unrecognized arn: \"arn:aws:iam::1:user/\" is missing the resource"
                        + " name",
                "arn:aws:sts::1:assumed-role/x | unrecognized arn: \"assumed-role/x\" contains fewer than 3"
                        + " slash-separated parts",
                "arn:aws:iam::9:user/bob      | IAM principal arn:aws:iam::9:user/bob is not trusted",
            })
    void rejectsInvalidAndUntrustedCallers(String arn, String text) {
        respondWithCaller(arn, "AIDA");

        assertThatThrownBy(() -> method(Map.of()).login(token(""))).hasMessage(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "~~        | invalid token: unexpected end of JSON input",
                "x         | invalid token: invalid character 'x' looking for beginning of value",
                "[]        | invalid token: json: cannot unmarshal array into Go value of type struct",
                "{}        | invalid token: unexpected end of JSON input",
                "null      | invalid token: unexpected end of JSON input",
                "{\"iam_http_request_method\":5} | invalid token: json: cannot unmarshal number into Go struct field"
                        + " .iam_http_request_method of type string",
                "{\"iam_request_url\":\"?\"}     | invalid token: illegal base64 data at input byte 0",
            })
    void rejectsMalformedTokens(String token, String text) {
        assertThatThrownBy(() -> method(Map.of()).login(token)).hasMessage(text);
        assertThat(aws.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "x            | invalid token: invalid character 'x' looking for beginning of value",
                "[]           | invalid token: json: cannot unmarshal array into Go value of type http.Header",
                "{'A':'b'}    | invalid token: json: cannot unmarshal string into Go value of type []string",
                "{'x-amz-foo':['1']} | invalid request header: X-Amz-Foo",
            })
    void rejectsInvalidHeaders(String headers, String text) {
        assertThatThrownBy(() -> method(Map.of()).login(token("POST", signedFor.url(), headers, GET_CALLER_IDENTITY)))
                .hasMessage(text);
        assertThat(aws.requests()).isEmpty();
    }

    @Test
    void rejectsHeaderInjection() {
        assertThatThrownBy(() -> method(Map.of()).login(token("'Foo':['a\\r\\nB: c']")))
                .hasMessage("error making request: POST " + aws.url() + "/ giving up after 1 attempt(s): Post \""
                        + aws.url() + "/\": net/http: invalid header field value for \"Foo\"");
        assertThatThrownBy(() -> method(Map.of()).login(token("'Fo o':['a']")))
                .hasMessageEndingWith("net/http: invalid header field name \"Fo o\"");
        assertThat(aws.requests()).isEmpty();
    }

    @Test
    void allowsConfiguredHeaders() throws MethodException {
        AuthMethod method = method(Map.of("AllowedSTSHeaderValues", List.of("X-Amz-Foo")));

        assertThatCode(() -> method.login(token("'x-amz-foo':['1']"))).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "~~                            | missing field \"Action\"",
                "Action=                       | missing field \"Action\"",
                "action=GetCallerIdentity      | missing field \"Action\"",
                "Action=Other                  | unexpected value Action=[Other]",
                "Action=A&Action=B             | unexpected value Action=[A B]",
                "Action=GetCallerIdentity&X=1  | unexpected field \"X\"",
                "Action=GetCallerIdentity&=    | unexpected field \"\"",
                "Action=GetCallerIdentity;x    | invalid semicolon separator in query",
                "%zz                           | invalid URL escape \"%zz\"",
            })
    void rejectsOtherActions(String body, String text) {
        assertThatThrownBy(() -> method(Map.of()).login(token("POST", signedFor.url(), "{}", body)))
                .hasMessage("iam_request_body error: " + text);
        assertThat(aws.requests()).isEmpty();
    }

    @Test
    void rejectsInvalidMethodsAndUrls() {
        assertThatThrownBy(() -> method(Map.of()).login(token("GET", signedFor.url(), "{}", GET_CALLER_IDENTITY)))
                .hasMessage("iam_http_request_method must be POST");
        for (String url : List.of("", "xx", "http:x")) {
            assertThatThrownBy(() -> method(Map.of()).login(token("POST", url, "{}", GET_CALLER_IDENTITY)))
                    .hasMessage("invalid token: url is invalid: \"" + url + "\"");
        }
        assertThatThrownBy(() ->
                        method(Map.of()).login(token("POST", signedFor.url() + "/%zz", "{}", GET_CALLER_IDENTITY)))
                .hasMessageEndingWith("/%zz\": invalid URL escape \"%zz\"");
    }

    @Test
    void rejectsMalformedResponses() throws MethodException {
        AuthMethod method = method(Map.of());
        aws.respond("/", 200, "application/xml", "<x/>");
        assertThatThrownBy(() -> method.login(token(""))).hasMessage("response body is invalid");
        for (String xml : List.of("nope", "<x/>", "<GetCallerIdentityResponse>")) {
            respondAsSts(xml);
            assertThatThrownBy(() -> method.login(token(""))).hasMessage("error parsing STS response");
        }
        respondAsSts("<?xml version=\"1.0\"?><!DOCTYPE x [<!ENTITY a \"b\">]><GetCallerIdentityResponse/>");
        assertThatThrownBy(() -> method.login(token(""))).hasMessage("error parsing STS response");
        respondAsSts("<GetCallerIdentityResponse/>");
        assertThatThrownBy(() -> method.login(token("")))
                .hasMessage("received 0 identities in STS response but expected 1");
    }

    @Test
    void retriesUpToMaxRetries() throws MethodException {
        aws.respond("/", 503, "text/xml", "<busy/>");

        assertThatThrownBy(() -> method(Map.of("MaxRetries", 1)).login(token("")))
                .hasMessage("error making request: POST " + aws.url() + "/ giving up after 2 attempt(s)");
        assertThat(aws.requests()).hasSize(2);
    }

    @Test
    void requiresASignedServerId() throws MethodException {
        AuthMethod method = method(Map.of("ServerIDHeaderValue", "srv"));
        String name = "'x-consul-iam-serverid'";

        assertThatThrownBy(() -> method.login(token(""))).hasMessage("missing header \"X-Consul-IAM-ServerID\"");
        assertThatThrownBy(() -> method.login(token(name + ":['no']"))).hasMessage("expected \"srv\" but got \"no\"");
        assertThatThrownBy(() -> method.login(token(name + ":['srv'],'X-Consul-IAM-ServerID':['no']")))
                .hasMessage("expected \"srv\" but got \"srv,no\"");
        assertThatThrownBy(() -> method.login(token(name + ":['srv']"))).hasMessage("missing Authorization header");
        assertThatThrownBy(() -> method.login(token(name + ":['srv'],'Authorization':['x']")))
                .hasMessage("server id header wasn't signed");
        assertThatThrownBy(() -> method.login(token(name + ":['srv'],'Authorization':['SignedHeaders=host, x']")))
                .hasMessage("header wasn't signed");
        assertThat(aws.requests()).isEmpty();
        assertThatCode(() -> method.login(token(name + ":['srv']," + AUTHORIZATION)))
                .doesNotThrowAnyException();
    }

    @Test
    void fetchesRolePathAndTags() throws MethodException {
        respondWithCaller("arn:aws:sts::1234567890:assumed-role/my-role/session", "AROA:session");
        respondWithRole(ROLE, "AROA");

        Identity identity = methodWithEntityDetails().login(detailedToken("Action=GetRole&RoleName=my-role&Version=1"));

        assertThat(identity.projected())
                .containsEntry("entity_path", "/some/path/")
                .containsEntry("entity_tags.env", "prod")
                .containsEntry("entity_tags.none", "")
                .doesNotContainKey("entity_tags.x");
        assertThat(identity.selectable()).containsEntry("entity_tags", Map.of("env", "prod", "none", ""));
        assertThat(aws.requests()).extracting(SmallServer.Received::path).containsExactly("/", "/iam");
        assertThat(aws.requests().getLast().headers().getFirst("X-Amz-Date")).isEqualTo("today");
    }

    @Test
    void rejectsDetailsOfAnotherEntity() throws MethodException {
        String token = detailedToken("Action=GetRole&RoleName=my-role");
        respondWithCaller("arn:aws:sts::1234567890:assumed-role/my-role/session", "AROA:session");
        respondWithRole(ROLE, "OTHER");
        assertThatThrownBy(() -> methodWithEntityDetails().login(token))
                .hasMessage("unique id mismatch in login token");

        respondWithRole("arn:aws:iam::1234567890:role/else/my-role", "AROA");
        assertThatThrownBy(() -> methodWithEntityDetails().login(token))
                .hasMessage("IAM principal arn:aws:iam::1234567890:role/else/my-role is not trusted");

        aws.respond("/iam", 200, "text/xml", "<GetUserResponse/>");
        assertThatThrownBy(() -> methodWithEntityDetails().login(token))
                .hasMessage("error parsing IAM response: expected element type <GetRoleResponse> but have "
                        + "<GetUserResponse>");
        aws.respond("/iam", 200, "text/xml", "<GetRoleResponse/>");
        assertThatThrownBy(() -> methodWithEntityDetails().login(token))
                .hasMessage("error parsing IAM response: received 0 identities in GetRole response but expected 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Action=GetUser&RoleName=x",
                "Action=GetRole",
                "Action=GetRole&RoleName=a&UserName=b",
                "Action=GetUser&RoleName=a&UserName=b"
            })
    void rejectsInconsistentEntityRequests(String body) {
        assertThatThrownBy(() -> methodWithEntityDetails().login(detailedToken(body)))
                .hasMessage("iam_request_headers[\"X-Consul-IAM-GetEntity-Body\"] error: invalid request body \"" + body
                        + "\"");
        assertThat(aws.requests()).isEmpty();
    }

    @Test
    void requiresAnEntityRequestForDetails() {
        assertThatThrownBy(() -> methodWithEntityDetails().login(token("")))
                .hasMessage("missing header \"X-Consul-IAM-GetEntity-Method\"");
        assertThatThrownBy(
                        () -> methodWithEntityDetails().login(token("'X-Consul-Iam-Getentity-Method':['POST','POST']")))
                .hasMessage("invalid value for header \"X-Consul-IAM-GetEntity-Method\" (expected 1 item)");
    }

    @Test
    void exposesFieldsToBindingRules() throws MethodException {
        assertThat(method(Map.of()).emptyIdentity().projected())
                .containsOnlyKeys("entity_name", "entity_id", "account_id");
        assertThat(methodWithEntityDetails().emptyIdentity().projected())
                .containsOnlyKeys(
                        "entity_name", "entity_id", "account_id", "entity_path", "entity_tags.env", "entity_tags.none");
        assertThatCode(() -> Bindings.check(
                        new BindingRule("entity_path == x and entity_tags.env == y", "service", "x", null),
                        method(Map.of()).emptyIdentity(),
                        new FewTemplates()))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "~~      | false | Invalid principal ARN: \"\"",
                "x       | false | Invalid principal ARN: \"x\"",
                "arn:aws:s3::1:x | false | Invalid principal ARN: \"arn:aws:s3::1:x\"",
                "arn:aws:iam::1:user/* | false | Must set EnableIAMEntityDetails=true to use wildcards in"
                        + " BoundIAMPrincipalARNs",
                "arn:aws:iam::1:*/x    | true  | Only one wildcard is allowed at the end of the bound IAM principal"
                        + " ARN",
                "arn:aws:iam::1:user/** | true  | Only one wildcard is allowed at the end of the bound IAM principal"
                        + " ARN",
                "*       | true  | Invalid principal ARN: \"*\"",
            })
    void rejectsInvalidPrincipals(String arn, boolean details, String text) {
        assertThatThrownBy(
                        () -> method(Map.of("BoundIAMPrincipalARNs", List.of(arn), "EnableIAMEntityDetails", details)))
                .hasMessage(text);
    }

    @Test
    void reportsInvalidConfigFields() {
        assertThatThrownBy(() -> method(Map.of("BoundIAMPrincipalARNs", List.of())))
                .hasMessage("BoundIAMPrincipalARNs is required and must have at least 1 entry");
        assertThatThrownBy(() -> method(Map.of("IAMEntityTags", List.of("env"))))
                .hasMessage("Must set EnableIAMEntityDetails=true to use IAMUserTags");
        assertThatThrownBy(() -> method(Map.of("STSEndpoint", "x")))
                .hasMessage("STSEndpoint is invalid: url is invalid: \"x\"");
        assertThatThrownBy(() -> method(Map.of("IAMEndpoint", "://")))
                .hasMessage("IAMEndpoint is invalid: parse \"://\": missing protocol scheme");
        assertThatThrownBy(() -> method(Map.of("STSEndpoint", "127.0.0.1:80")))
                .hasMessage("STSEndpoint is invalid: parse \"127.0.0.1:80\": first path segment in URL cannot contain"
                        + " colon");
        assertThatThrownBy(() -> method(Map.of("STSRegion", "x"))).hasMessageEndingWith("has invalid keys: STSRegion");
        assertThatThrownBy(() -> method(Map.of("EnableIAMEntityDetails", "yes", "MaxRetries", "x")))
                .hasMessageEndingWith("* cannot parse 'EnableIAMEntityDetails' as bool: strconv.ParseBool: parsing "
                        + "\"yes\": invalid syntax\n"
                        + "* cannot parse 'MaxRetries' as int: strconv.ParseInt: parsing \"x\": invalid syntax");
    }
}
