package dev.praetor.cli.command.login;

import dev.praetor.server.auth.method.Arn;
import dev.praetor.server.auth.method.MethodException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The IAM request for the user or role that owns a set of credentials.
 *
 * @param request the request body
 * @param region the region to sign the request for
 * @param endpoint the IAM endpoint
 */
record AwsEntity(String request, String region, URI endpoint) {

    /**
     * Builds the request for a caller's ARN.
     *
     * @param arn for example {@code arn:aws:sts::1234567890:assumed-role/NAME/SESSION}
     */
    static AwsEntity of(String arn) throws LoginException {
        Arn owner;
        try {
            owner = Arn.parse(arn);
        } catch (MethodException unknown) {
            throw new LoginException("Error with aws-iam auth method: " + unknown.text());
        }
        String name = URLEncoder.encode(owner.name(), StandardCharsets.UTF_8);
        String request = owner.isUser() ? "Action=GetUser&UserName=" + name : "Action=GetRole&RoleName=" + name;
        return switch (owner.partition()) {
            case "aws-cn" -> at(request, "cn-north-1", "https://iam.cn-north-1.amazonaws.com.cn/");
            case "aws-us-gov" -> at(request, "us-gov-west-1", "https://iam.us-gov.amazonaws.com/");
            default -> at(request, "us-east-1", "https://iam.amazonaws.com/");
        };
    }

    private static AwsEntity at(String request, String region, String endpoint) {
        return new AwsEntity(request + "&Version=2010-05-08", region, URI.create(endpoint));
    }
}
