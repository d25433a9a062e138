package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;

/** The {@code -accessor-id} flag and its deprecated alias {@code -id}. */
final class AccessorFlags {

    private static final String ANONYMOUS = "00000000-0000-0000-0000-000000000002";

    private final Setting<String> accessor;
    private final Setting<String> deprecatedId;

    /**
     * Declares the flags in {@code flags}.
     *
     * @param verb the command's action, for the help text
     * @param usageEnd appended to the flag description
     */
    AccessorFlags(FlagSet flags, String verb, String usageEnd) {
        accessor = flags.string(
                "accessor-id", "", "Accessor ID of the token to " + verb + ". A unique prefix is accepted." + usageEnd);
        deprecatedId = flags.string("id", "", "Deprecated alias of -accessor-id.");
        flags.deprecated("id");
    }

    /**
     * Requires one of the two flags.
     *
     * @param failure the error message if both are missing
     * @param deprecationWarning the warning to print if only {@code -id} is set
     */
    void requireOne(Terminal terminal, String failure, String deprecationWarning) throws AclFailure {
        if (!accessor.get().isEmpty()) {
            return;
        }
        if (deprecatedId.get().isEmpty()) {
            throw new AclFailure(failure);
        }
        terminal.error().println(deprecationWarning);
    }

    /**
     * Resolves the flags to a full accessor ID.
     *
     * @param failure the error message prefix
     */
    String id(AclAgent agent, String failure) throws AclFailure {
        String idPrefix = accessor.get().isEmpty() ? deprecatedId.get() : accessor.get();
        return idPrefix.equals("anonymous") ? ANONYMOUS : AclKind.TOKEN.resolveId(agent, idPrefix, failure);
    }

    static Target target(String id) {
        return new Target("/v1/acl/token/", id);
    }
}
