package dev.praetor.cli.command.mirror;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;

/** The modes of a version's files and directories, such as {@code rw-r-----} and {@code rwxr-x---}. */
record Permissions(String file, String directory) {

    /** Parses an octal file mode. The users who may read the files may also list and enter the directories. */
    static Permissions parse(String octal) throws ClientException {
        if (!octal.matches("0?[4-7][0-7]{2}")) {
            throw new ClientException("invalid -perms " + GoQuote.quote(octal)
                    + ": use an octal mode that lets the owner read, such as 0640");
        }
        int mode = Integer.parseInt(octal, 8);
        int readers = mode & 0b100_100_100;
        return new Permissions(symbolic(mode), symbolic(0b111_000_000 | readers | (readers >> 2)));
    }

    private static String symbolic(int mode) {
        StringBuilder text = new StringBuilder();
        for (int bit = 8; bit >= 0; bit--) {
            text.append((mode & (1 << bit)) == 0 ? '-' : "xwr".charAt(bit % 3));
        }
        return text.toString();
    }
}
