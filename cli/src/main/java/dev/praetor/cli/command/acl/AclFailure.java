package dev.praetor.cli.command.acl;

/** The failure of an ACL command. The message is shown to the user. */
public final class AclFailure extends Exception {

    private static final long serialVersionUID = 1;

    private final boolean showsHelp;

    public AclFailure(String message) {
        this(message, false);
    }

    private AclFailure(String message, boolean showsHelp) {
        super(message, null, false, false);
        this.showsHelp = showsHelp;
    }

    /** Creates a usage error, which is followed by the command's help. */
    public static AclFailure withHelp(String message) {
        return new AclFailure(message, true);
    }

    /** Throws a usage error if a required flag is empty. */
    public static void requireFlag(String name, String value) throws AclFailure {
        if (value.isEmpty()) {
            throw withHelp("Missing required '-" + name + "' flag");
        }
    }

    boolean showsHelp() {
        return showsHelp;
    }
}
