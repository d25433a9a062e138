package dev.praetor.cli.command.history;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** The {@code -name} and {@code -prefix} flags, which select objects. */
final class NameFlags {

    private final Setting<String> name;
    private final Setting<String> prefix;

    NameFlags(FlagSet flags, String nameUsage) {
        name = flags.string("name", "", nameUsage);
        prefix = flags.string("prefix", "", "Selects the names that start with this prefix.");
    }

    /** Rejects conflicting flags, and positional arguments, which are usually a name without its flag. */
    void validate(List<String> arguments) throws ClientException {
        if (!arguments.isEmpty()) {
            throw new ClientException(
                    "unexpected argument " + Change.quote(arguments.getFirst()) + ". Use -name or -prefix");
        }
        if (name.isGiven() && prefix.isGiven()) {
            throw new ClientException("-name and -prefix cannot be combined");
        }
    }

    /** Rejects an empty selection, which an unset shell variable would otherwise turn into every key. */
    void requireSelection(boolean all) throws ClientException {
        if (all ? name.isGiven() || prefix.isGiven() : value().isEmpty()) {
            throw new ClientException(
                    "specify exactly one of -name, -prefix and -all; a name or prefix must not be empty");
        }
    }

    /** Unlike {@code kv get}, these commands keep a leading slash: without it, a rollback would select other keys. */
    void warnAboutLeadingSlash(Terminal terminal) {
        if (hasLeadingSlash()) {
            String rest = value().replaceFirst("^/+", "");
            String flag = isName() ? "-name=" : "-prefix=";
            String suggestion = rest.isEmpty() ? "" : " Did you mean " + flag + Change.quote(rest) + "?";
            terminal.error().println("Warning: keys normally have no leading slash." + suggestion);
        }
    }

    boolean hasLeadingSlash() {
        return value().startsWith("/");
    }

    boolean isName() {
        return name.isGiven();
    }

    String value() {
        return isName() ? name.get() : prefix.get();
    }

    Target applyTo(Target target) {
        return target.with(isName() ? "name" : "prefix", value());
    }
}
