package dev.praetor.consensus.jraft.repair;

import dev.praetor.base.file.DurableFile;
import dev.praetor.model.recovery.StorageReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code repair}, which exists from the decision to give up a member's data until the member has caught up.
 * Its existence is what counts, so a damaged or empty file still starts a repair.
 *
 * @param aside the name of the directory for the old files; empty until the repair has begun to move them
 */
record RepairFile(String reason, String aside) {
    static final String NAME = "repair";

    private static final String MANUAL = " requests a repair";
    private static final String BY_OPERATOR = StorageReport.REQUESTED;
    private static final String ALSO_BY_OPERATOR = "; " + BY_OPERATOR;

    /** The line {@code elected} is unused, but part of the stored format. */
    private static final Pattern FORMAT =
            Pattern.compile("aside=((?:damaged-[0-9TZ.]+)?)\nelected=\\S*\nreason=(.*)\n", Pattern.DOTALL);

    /** Returns an operator's request, which keeps the directory and the finding of a pending repair. */
    static RepairFile manual(@Nullable RepairFile pending) {
        String finding = pending == null ? "" : pending.finding();
        return new RepairFile(
                finding.isEmpty() ? BY_OPERATOR : finding + ALSO_BY_OPERATOR, pending == null ? "" : pending.aside);
    }

    /** Returns why the member itself wants the repair, or an empty string if only an operator does. */
    String finding() {
        if (reason.endsWith(ALSO_BY_OPERATOR)) {
            return reason.substring(0, reason.length() - ALSO_BY_OPERATOR.length());
        }
        return isManual() ? "" : reason;
    }

    /** Returns null if the file does not exist. */
    static @Nullable RepairFile read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (Files.notExists(file)) {
            return null;
        }
        Matcher fields = FORMAT.matcher(contents(file));
        return fields.matches()
                ? new RepairFile(fields.group(2), fields.group(1))
                : new RepairFile("the file " + file + MANUAL, "");
    }

    /** Returns whether an operator created the file. The reason shows that even after the repair has rewritten it. */
    boolean isManual() {
        return reason.endsWith(MANUAL);
    }

    /** Returns whether only {@code operator raft repair} has asked for the repair. */
    boolean isFromCommand() {
        return reason.equals(BY_OPERATOR);
    }

    private static String contents(Path file) throws IOException {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            if (Files.exists(file)) {
                return "";
            }
            throw unreadable;
        }
    }

    void write(Path directory) throws IOException {
        DurableFile.replace(directory.resolve(NAME), text());
    }

    String text() {
        return "aside=" + aside + "\nelected=\nreason=" + reason + "\n";
    }
}
