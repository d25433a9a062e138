package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.kv.BatchLimits;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.List;

/** {@code kv sync}: prints how the keys under a prefix differ from a directory, and applies that with {@code -yes}. */
public final class KvSyncCommand implements Command {

    private static final int HAS_CHANGES = 2;

    private final FlagSet flags = new FlagSet();
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);
    private final ReportFormat format = ReportFormat.of(flags);
    private final Setting<Boolean> yes = flags.bool("yes", "Applies the changes instead of only printing them.");
    private final Setting<Long> cas = flags.unsigned(
            "cas",
            "Fails if a key under the prefix changed after this index. A run without -yes prints the value to use.");
    private final Setting<Boolean> prune = flags.bool("prune", "Deletes the keys under the prefix that have no file.");
    private final Setting<Boolean> force =
            flags.bool("force", "Allows -prune with an empty directory, or at the root of the KV store.");
    private final Setting<List<String>> exclude = flags.list(
            "exclude",
            "Pattern of files to skip, such as *.md or drafts/**. Their keys are not pruned. May be repeated.");
    private final Setting<Boolean> trim =
            flags.bool("trim", "Removes the line ending from one-line files without a known extension.");
    private final Setting<Boolean> validate =
            flags.bool("validate", true, "Checks the syntax of changed JSON, YAML, properties and HCL files.");
    private final Setting<String> message =
            flags.string("message", "", "Description to store in the history, such as a commit ID.");
    private final Setting<Duration> wait = flags.duration(
            "wait",
            Duration.ZERO,
            "Waits this long for the healthy instances that follow the changed keys. Fails if one rejects the change,"
                    + " turns critical or does not report.");
    private final Setting<Boolean> rollback =
            flags.bool("rollback", "Undoes the change if -wait fails, unless the prefix has been written to since.");
    private final Setting<Boolean> detailedExitCode =
            flags.bool("detailed-exitcode", "Exits with 2 instead of 0 if there are changes.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest.size() != 2) {
            return terminal.fail("Expected 2 arguments, DIRECTORY and PREFIX, but got " + rest.size());
        }
        ConsulClient client = requests.connect(terminal);
        SyncOutput output = new SyncOutput(format, terminal);
        int code;
        try {
            code = sync(client, rest.get(0), KeyFiles.prefix(rest.get(1)), output, terminal);
        } catch (ClientException e) {
            output.failed(String.valueOf(e.getMessage()));
            code = 1;
        }
        output.finish();
        return code;
    }

    private int sync(ConsulClient client, String directory, String prefix, SyncOutput output, Terminal terminal)
            throws ClientException {
        checkFlags();
        SourceDirectory source = SourceDirectory.scan(directory, ExcludedNames.of(exclude.get()));
        checkPrune(source, prefix);
        StoredKeys stored = read(client, prefix, terminal);
        SyncPlanner.Plan plan = new SyncPlanner(
                        source, stored, new SyncPlanner.Options(prune.get(), trim.get(), validate.get()))
                .plan();
        List<KeyChange> changes = plan.changes();
        if (rollback.get() && changes.stream().mapToLong(KeyChange::undoSize).sum() > BatchLimits.MAX_BYTES) {
            throw new ClientException("-rollback could not undo this sync, because the old values exceed the limit of "
                    + BatchLimits.MAX_BYTES + " bytes");
        }
        output.plan(stored, plan);
        @Unsigned
        long since = cas.isGiven() && Long.compareUnsigned(cas.get(), stored.index()) < 0 ? cas.get() : stored.index();
        SyncWriter writer = new SyncWriter(client, requests, stored, changes, rollback.get());
        int code = detailedExitCode.get() && !changes.isEmpty() ? HAS_CHANGES : 0;
        if (!yes.get() || changes.isEmpty()) {
            if (yes.get() && since != stored.index()) {
                // Only the servers know whether a key was deleted.
                var _ = writer.apply(since, "", terminal);
            }
            output.notApplied(changes.size(), since);
            return code;
        }
        if (!wait.isGiven()) {
            output.applied(changes.size(), writer.apply(since, message.get(), terminal));
            return code;
        }
        ReportWatcher watcher = new ReportWatcher(client, requests, prefix);
        Rollout rollout = watcher.begin(changes, terminal);
        @Unsigned long written = writer.apply(since, message.get(), terminal);
        output.applied(changes.size(), written);
        await(watcher, rollout, written, output);
        output.instances(rollout.verdicts());
        if (!rollout.hasFailed()) {
            return code;
        }
        output.rolledBack(undo(writer, prefix, written));
        return 1;
    }

    /** A signal ends the process as usual, for example when a CI job is canceled, but first says what it leaves behind. */
    private void await(ReportWatcher watcher, Rollout rollout, @Unsigned long written, SyncOutput output)
            throws ClientException {
        String interrupted =
                "the wait was interrupted, and the change stays in place. " + undoAdvice(watcher.prefix(), written);
        Thread notice = Thread.ofPlatform().name("sync-interrupted").unstarted(() -> {
            output.failed(interrupted);
            output.finish();
        });
        try {
            Runtime.getRuntime().addShutdownHook(notice);
            try {
                watcher.await(rollout, written, wait.get());
            } finally {
                Runtime.getRuntime().removeShutdownHook(notice);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClientException(interrupted);
        }
    }

    private static String undoAdvice(String prefix, @Unsigned long written) {
        return "To undo it, run: praetor rollback " + (prefix.isEmpty() ? "-all" : "-prefix=" + GoQuote.quote(prefix))
                + " -to=" + (written - 1) + " -cas=" + written + " -yes";
    }

    /** Returns the index of the rollback, or throws if the change stays in place. */
    private @Unsigned long undo(SyncWriter writer, String prefix, @Unsigned long written) throws ClientException {
        if (!rollback.get()) {
            throw new ClientException(
                    "not every instance applied the change, which stays in place. " + undoAdvice(prefix, written));
        }
        try {
            return writer.undo(written);
        } catch (ClientException e) {
            // After a conflict, the later write may be a fix.
            throw new ClientException("the rollback failed: " + e.getMessage()
                    + (e.status() == 409 ? "" : "\nThe change may still be in place. " + undoAdvice(prefix, written)));
        }
    }

    private void checkFlags() throws ClientException {
        if (wait.isGiven() && !wait.get().isPositive()) {
            throw new ClientException("-wait must be positive, such as -wait=1m");
        }
        if (rollback.get() && !wait.isGiven()) {
            throw new ClientException("-rollback requires -wait, such as -wait=1m");
        }
        int length = Bytes.of(message.get()).length();
        if (length > SyncRequest.MAX_MESSAGE_BYTES) {
            throw new ClientException(
                    "-message has " + length + " bytes, and the limit is " + SyncRequest.MAX_MESSAGE_BYTES);
        }
    }

    private void checkPrune(SourceDirectory source, String prefix) throws ClientException {
        if (!prune.get() || force.get()) {
            return;
        }
        if (prefix.isEmpty()) {
            throw new ClientException(
                    "-prune at the root would delete every key that has no file. Pass a prefix, or -force");
        }
        if (source.files().isEmpty()) {
            throw source.error(
                    "",
                    "there are no files to sync, so -prune would delete all keys under " + GoQuote.quote(prefix)
                            + ". If that is intended, pass -force");
        }
    }

    private StoredKeys read(ConsulClient client, String prefix, Terminal terminal) throws ClientException {
        StoredKeys stored = StoredKeys.read(
                client, prefix, key -> requests.inDatacenter("/v1/kv/" + key).with("consistent", ""));
        // An agent does not tell an anonymous caller whether it hid keys, so a possibility is enough.
        if (prune.get() && stored.filtering() != AclFiltering.NONE) {
            throw new ClientException((stored.isIncomplete() ? "ACLs hide" : "no ACL token was given and ACLs may hide")
                    + " keys under " + GoQuote.quote(prefix)
                    + ", so -prune cannot delete them. Use a token with key:write on the whole prefix");
        }
        stored.filtering().report(Listing.KEYS, terminal);
        if (cas.isGiven()) {
            for (DirEntry entry : stored.entries().values()) {
                @Unsigned long modified = entry.raftIndex().modifyIndex();
                if (Long.compareUnsigned(modified, cas.get()) > 0) {
                    throw new ClientException(GoQuote.quote(entry.key().utf8()) + " changed at index " + modified
                            + ", after cas index " + cas.get() + ". Run the command without -cas for a new plan");
                }
            }
        }
        return stored;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor kv sync [options] DIRECTORY PREFIX

              Makes the keys under a prefix match the files in a directory, in one write.
              Each file becomes one key. Names that start with a dot are skipped.

                  $ praetor kv sync -prune config/shop shop/
                  $ praetor kv sync -prune -yes -wait=1m -rollback config/shop shop/

              The command prints the changes with secrets masked, and applies them only
              with -yes. It fails if a key under the prefix changes in the meantime.

              "kv export -dir" creates such a directory from existing keys.\
            """);
    }
}
