package dev.praetor.model.join;

import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The Raft command that changes the cluster CA or an enrolled node.
 *
 * @param authority the CA, for {@link #INIT} and {@link #CONFIGURE}
 * @param node the node, for all but {@link #CONFIGURE}
 * @param token the node's new ACL token, for {@link #INIT}, {@link #JOIN} and {@link #REPLACE_TOKEN}
 * @param joinTokenId the join token that a {@link #JOIN} uses
 */
@GoStruct("EnrollmentCommand")
public record EnrollmentCommand(
        String op,
        @Nullable ClusterAuthority authority,
        @Nullable EnrolledNode node,
        @Nullable ACLToken token,
        @Key("JoinTokenID") String joinTokenId) {

    /** Stores the CA and enrolls the first server. Has no effect if there is a CA. */
    public static final String INIT = "init";

    /** Sets the lifetime of new certificates. */
    public static final String CONFIGURE = "configure";

    /** Uses a join token to enroll a node, replacing any node with the same name. */
    public static final String JOIN = "join";

    /** Creates a node's ACL token unless it exists. */
    public static final String REPLACE_TOKEN = "replace-token";

    /** Deletes a node and its ACL token. */
    public static final String REMOVE = "remove";

    public static EnrollmentCommand init(ClusterAuthority authority, EnrolledNode node, ACLToken token) {
        return new EnrollmentCommand(INIT, authority, node, token, "");
    }

    public static EnrollmentCommand configure(Duration certTtl) {
        return new EnrollmentCommand(CONFIGURE, new ClusterAuthority("", "", "", "", certTtl, 0, ""), null, null, "");
    }

    public static EnrollmentCommand join(EnrolledNode node, ACLToken token, String joinTokenId) {
        return new EnrollmentCommand(JOIN, null, node, token, joinTokenId);
    }

    public static EnrollmentCommand replaceToken(EnrolledNode node, ACLToken token) {
        return new EnrollmentCommand(REPLACE_TOKEN, null, node, token, "");
    }

    public static EnrollmentCommand remove(EnrolledNode node) {
        return new EnrollmentCommand(REMOVE, null, node, null, "");
    }
}
