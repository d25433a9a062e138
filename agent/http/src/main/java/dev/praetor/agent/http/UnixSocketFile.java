package dev.praetor.agent.http;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/**
 * The ownership and mode of a Unix socket ({@code unix_sockets}). A stale socket file is replaced. Immutable.
 *
 * @param user the owner's name or ID; empty to leave it unchanged
 * @param group the group ID; empty to leave it unchanged
 * @param mode the octal mode; empty to leave it unchanged
 */
public record UnixSocketFile(String user, String group, String mode) {

    private static final String FAILED = "Failed setting up socket: ";
    private static final int S_IFMT = 0xF000;
    private static final int S_IFSOCK = 0xC000;

    /** Keeps the process's user, group and umask. */
    public static final UnixSocketFile DEFAULT = new UnixSocketFile("", "", "");

    /** Removes a socket that nobody listens on. Fails if anything else is at the path, because binding would delete it. */
    public static void clear(Path file) throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (!isSocket(file)) {
            throw new IOException(
                    "listen unix " + file + ": the file exists and is not a socket; remove it, or choose another path");
        }
        if (hasListener(file)) {
            throw new IOException("listen unix " + file + ": bind: address already in use");
        }
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new IOException("error removing socket file: remove " + file + ": " + e.getMessage(), e);
        }
    }

    private static boolean isSocket(Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? ((int) Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS) & S_IFMT) == S_IFSOCK
                : Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                        .isOther();
    }

    /** Does not block, even if the listener's backlog is full. */
    private static boolean hasListener(Path socket) {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(socket));
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Sets owner, group and mode. */
    public void apply(Path file) throws IOException {
        if (!user.isEmpty()) {
            setOwner(file);
        }
        if (!group.isEmpty()) {
            set(file, "unix:gid", number(group, 10, "invalid group specified: " + group));
        }
        if (!mode.isEmpty()) {
            set(file, "unix:mode", number(mode, 8, "invalid mode specified: " + mode));
        }
    }

    private void setOwner(Path file) throws IOException {
        if (user.chars().allMatch(Character::isDigit)) {
            set(file, "unix:uid", Integer.parseInt(user));
            return;
        }
        try {
            Files.setOwner(
                    file,
                    FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(user));
        } catch (UserPrincipalNotFoundException e) {
            throw new IOException(FAILED + "failed to look up user " + user + ": user: unknown user " + user, e);
        } catch (IOException e) {
            throw new IOException(FAILED + "error setting ownership to " + user + ": " + e.getMessage(), e);
        }
    }

    private static int number(String text, int radix, String errorMessage) throws IOException {
        try {
            return Integer.parseInt(text, radix);
        } catch (NumberFormatException e) {
            throw new IOException(FAILED + errorMessage, e);
        }
    }

    private static void set(Path file, String attribute, int value) throws IOException {
        try {
            Files.setAttribute(file, attribute, value);
        } catch (IOException | UnsupportedOperationException e) {
            throw new IOException(FAILED + "error setting " + attribute.substring(5) + ": " + e.getMessage(), e);
        }
    }
}
