package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import java.util.List;

/** Rejects a plan whose deletions look like the result of an incomplete checkout or a wrong directory. */
final class PruneGuard {

    /** In a smaller prefix, an ordinary change can delete most keys, but rarely all. */
    private static final int SIZABLE_KEYS = 10;

    private static final String ADVICE =
            ". Check the directory, and that the checkout is complete, including its submodules. If the deletion is"
                    + " intended, pass -force";

    private PruneGuard() {}

    static void check(SourceDirectory source, StoredKeys stored, List<KeyChange> changes) throws ClientException {
        List<String> deleted = changes.stream()
                .filter(change -> change.after() == null)
                .map(change -> change.key().substring(stored.prefix().length()))
                .filter(name -> !KeyFiles.isFolder(name))
                .toList();
        for (String name : deleted) {
            // Git removes a directory with its last file, but leaves an empty one for a missing submodule.
            String folder = source.nearestFolder(name);
            if (!source.hasFileStartingWith(folder)) {
                throw source.error(
                        folder,
                        "there are no files to sync, so -prune would delete all keys under "
                                + GoQuote.quote(stored.prefix() + folder) + ADVICE);
            }
        }
        long kept = source.files().stream()
                .filter(file -> stored.entries().containsKey(file.name()))
                .count();
        long total = kept + deleted.size();
        if (deleted.size() > kept && (kept == 0 || total >= SIZABLE_KEYS)) {
            throw new ClientException("-prune would delete " + deleted.size() + " of " + total + " keys under "
                    + GoQuote.quote(stored.prefix()) + ADVICE);
        }
    }
}
