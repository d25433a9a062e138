package dev.praetor.envoy.rbac;

import dev.praetor.envoy.type.Message;
import java.util.List;
import java.util.stream.Stream;

/** The boolean operators of RBAC rules, which Envoy spells differently for principals and permissions. */
enum Logic {
    PRINCIPALS("and_ids.ids", "or_ids.ids", "not_id"),
    PERMISSIONS("and_rules.rules", "or_rules.rules", "not_rule");

    static final Message ALWAYS = Message.of("any", true);

    private final String and;
    private final String or;
    private final String not;

    Logic(String and, String or, String not) {
        this.and = and;
        this.or = or;
        this.not = not;
    }

    Message allOf(List<Message> operands) {
        return operands.isEmpty() ? ALWAYS : join(and, operands);
    }

    Message anyOf(List<Message> operands) {
        return operands.isEmpty() ? not(ALWAYS) : join(or, operands);
    }

    Message and(Message left, Message right) {
        return allOf(List.of(left, right));
    }

    Message not(Message operand) {
        return Message.of(not, operand);
    }

    /** Matches what the operand matches and none of the earlier ones does. They are listed last to first. */
    Message except(Message operand, List<Message> earlier) {
        return allOf(
                Stream.concat(Stream.of(operand), earlier.reversed().stream().map(this::not))
                        .toList());
    }

    private static Message join(String operator, List<Message> operands) {
        return operands.size() == 1 ? operands.getFirst() : Message.of(operator, List.copyOf(operands));
    }
}
