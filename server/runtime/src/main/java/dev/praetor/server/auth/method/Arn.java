package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import java.util.List;

/**
 * The ARN of an AWS user or role ({@code arn:aws:iam::ACCOUNT:user/NAME}).
 *
 * @param partition the AWS partition, such as {@code aws-cn}
 * @param account the owning account
 * @param isUser true for a user, false for a role
 * @param name the name without its path; for an assumed role, the role's name
 */
public record Arn(String partition, String account, boolean isUser, String name) {

    /**
     * Parses an ARN.
     *
     * @throws MethodException with Consul's message
     */
    public static Arn parse(String arn) throws MethodException {
        String[] parts = arn.split(":", -1);
        if (parts.length != 6) {
            throw unrecognized("contains " + parts.length + " colon-separated parts, expected 6");
        }
        if (!parts[0].equals("arn")) {
            throw unrecognized("does not begin with \"arn:\"");
        }
        if (parts[1].isEmpty()) {
            throw unrecognized(GoQuote.quote(arn) + " is missing the partition");
        }
        if (!List.of("iam", "sts").contains(parts[2])) {
            throw new MethodException("unrecognized service: " + parts[2] + ", not one of iam or sts");
        }
        if (parts[4].isEmpty()) {
            throw unrecognized(GoQuote.quote(arn) + " is missing the account number");
        }
        String[] resource = parts[5].split("/", -1);
        checkLength(parts[5], resource, 2);
        String name = switch (resource[0]) {
            case "user", "role" -> resource[resource.length - 1];
            case "assumed-role" -> {
                checkLength(parts[5], resource, 3);
                yield resource[1];
            }
            default -> throw new MethodException("unrecognized principal type: " + GoQuote.quote(resource[0]));
        };
        if (name.isEmpty()) {
            throw unrecognized(GoQuote.quote(arn) + " is missing the resource name");
        }
        return new Arn(parts[1], parts[4], resource[0].equals("user"), name);
    }

    /** Returns the ARN without a path. */
    String canonical() {
        return "arn:" + partition + ":iam::" + account + ":" + (isUser ? "user" : "role") + "/" + name;
    }

    private static void checkLength(String text, String[] parts, int min) throws MethodException {
        if (parts.length < min) {
            throw unrecognized(GoQuote.quote(text) + " contains fewer than " + min + " slash-separated parts");
        }
    }

    private static MethodException unrecognized(String reason) {
        return new MethodException("unrecognized arn: " + reason);
    }
}
