package dev.praetor.server.fuzz;

import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.CaRotationCommand;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.model.join.JoinTokenCommand;
import dev.praetor.model.join.StoredJoinToken;
import dev.praetor.server.auth.NodeTokens;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Generates the commands of {@code init} and {@code join}, over few names so that they interact. */
final class JoinInputs {

    private JoinInputs() {}

    static JoinTokenCommand token(Random random) {
        StoredJoinToken token = new StoredJoinToken(
                "t" + random.nextInt(2),
                "hash",
                random.nextBoolean(),
                1 + random.nextInt(3),
                Instant.ofEpochSecond(10),
                0);
        return new JoinTokenCommand(
                random.nextInt(4) == 0 ? JoinTokenCommand.DELETE : JoinTokenCommand.CREATE,
                token,
                Instant.ofEpochSecond(random.nextInt(12)));
    }

    static CaRotationCommand rotation(Random random) {
        String step =
                List.of("", "ca/trust", "ca/reissue", "ca/retire", "ca/done").get(random.nextInt(5));
        return switch (random.nextInt(5)) {
            case 0, 1, 2 ->
                CaRotationCommand.start(
                        "", new CaRotation("ca", CaRotation.TRUST, "new", "key", "", "old", List.of("old"), 0));
            case 3 -> CaRotationCommand.confirm(step, node(random));
            default -> CaRotationCommand.advance(step);
        };
    }

    private static EnrolledNode node(Random random) {
        return new EnrolledNode(
                "n" + random.nextInt(3),
                "eeeeeeee-0000-4000-8000-00000000000" + random.nextInt(3),
                random.nextBoolean(),
                8501,
                0);
    }

    static EnrollmentCommand enrollment(Random random) {
        EnrolledNode node = node(random);
        ACLToken token = ACLTokenBuilder.from(NodeTokens.create(node, "dc1", Instant.EPOCH))
                .secretId(new UUID(random.nextLong(), random.nextLong()).toString())
                .build();
        return switch (random.nextInt(6)) {
            case 0, 1 ->
                EnrollmentCommand.init(
                        new ClusterAuthority("ca", "key", "dc1", "consul", Duration.ofHours(1), 0, ""), node, token);
            case 2 -> EnrollmentCommand.join(node, token, "t" + random.nextInt(2));
            case 3 -> EnrollmentCommand.replaceToken(node, token);
            case 4 -> EnrollmentCommand.configure(Duration.ofMinutes(1 + random.nextInt(9)));
            default -> EnrollmentCommand.remove(node);
        };
    }
}
