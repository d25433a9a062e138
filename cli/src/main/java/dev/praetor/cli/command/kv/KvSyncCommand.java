package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.syntax.Formats;
import dev.praetor.base.syntax.Syntax;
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
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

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
    private final Setting<Boolean> force = flags.bool(
            "force",
            "Allows -prune to delete most keys or those of an empty directory, or to run at the root of the KV store.");
    private final Setting<List<String>> exclude = flags.list(
            "exclude",
            "Pattern of files to skip, such as *.md or drafts/**. Their keys are not pruned. May be repeated.");
    private final Setting<Boolean> trim =
            flags.bool("trim", "Removes the line ending from one-line files, except JSON, YAML, properties and HCL.");
    private final Setting<Boolean> validate = flags.bool("validate", true, "Checks the syntax of changed files.");
    private final Setting<List<String>> syntax = flags.list(
            "syntax",
            "Selects the format of files as PATTERN=FORMAT, such as data=yaml. May be repeated. The formats are "
                    + Syntax.names() + ".");
    private final Setting<String> message =
            flags.string("message", "", "Description to store in the history, such as a commit ID.");
    private final Setting<Duration> wait = flags.duration(
            "wait",
            Duration.ZERO,
            "Deadline for the reports of the healthy instances that follow the changed keys. Fails if one rejects the"
                    + " values, turns critical or does not report.");
    private final Setting<Duration> observe = flags.duration(
            "observe",
            Duration.ZERO,
            "How long to watch health after the last report. By default, long enough for the checks to fail.");
    private final Setting<Long> minInstances = flags.integer(
            "min-instances", 0, "Fails unless this many healthy instances accept the values. Requires -wait.");
    private final Setting<String> canary = flags.string(
            "canary",
            "",
            "Tries the change on this many instances of each service, such as 1 or 10%, and stores it only if they"
                    + " stay healthy. Requires -wait.");
    private final Setting<Boolean> rollback = flags.bool(
            "rollback", "Undoes the change if it makes -wait fail, unless one of its keys has been written to since.");
    private final Setting<Boolean> diff =
            flags.bool("diff", "Prints the changed lines and the instances' full reasons, including any secrets.");
    private final Setting<Boolean> detailedExitCode =
            flags.bool("detailed-exitcode", "Exits with 2 instead of 0 if there are changes.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest.size() != 2) {
            return terminal.fail("Expected 2 arguments, DIRECTORY and PREFIX, but got " + rest.size());
        }
        ConsulClient client = requests.connectRereadingToken(terminal);
        SyncOutput output = new SyncOutput(format, terminal);
        int code;
        try (SignalNotice notice = new SignalNotice(output)) {
            code = sync(client, rest.get(0), KeyFiles.prefix(rest.get(1)), output, notice, terminal);
        } catch (ClientException e) {
            output.failed(String.valueOf(e.getMessage()));
            code = 1;
        }
        output.finish();
        return code;
    }

    private int sync(
            ConsulClient client,
            String directory,
            String prefix,
            SyncOutput output,
            SignalNotice notice,
            Terminal terminal)
            throws ClientException {
        checkFlags(prefix);
        CanaryCount count = canary.isGiven() ? CanaryCount.parse(canary.get()) : null;
        SourceDirectory source = SourceDirectory.scan(directory, exclude.get());
        StoredKeys stored = read(client, prefix, terminal);
        SyncPlanner.Plan plan = new SyncPlanner(
                        source, stored, new SyncPlanner.Options(prune.get(), trim.get(), validate.get(), formats()))
                .plan();
        List<KeyChange> changes = plan.changes();
        if (rollback.get() && changes.stream().mapToLong(KeyChange::undoSize).sum() > BatchLimits.MAX_BYTES) {
            throw new ClientException("-rollback could not undo this sync, because the old values exceed the limit of "
                    + BatchLimits.MAX_BYTES + " bytes");
        }
        output.plan(stored, plan, diff.get());
        if (!force.get()) {
            PruneGuard.check(source, stored, changes);
        }
        SyncWriter writer = new SyncWriter(client, requests, stored, changes, cas.isGiven(), rollback.get());
        String candidate = count == null ? "" : UUID.randomUUID().toString();
        SyncWait instances = new SyncWait(
                new ReportWatcher(client, requests, prefix),
                candidate,
                changes.isEmpty() ? SyncWait.following(source, prefix, prune.get()) : SyncWait.following(changes),
                limits(),
                diff.get()
                        ? InstanceReport::reason
                        : new MaskedReasons(client, requests::inDatacenter, changes, candidate)::of,
                new DrainText(client, requests::inDatacenter),
                output,
                notice);
        CanarySync canaries = count == null || changes.isEmpty()
                ? null
                : new CanarySync(count, new Candidates(client, requests::inDatacenter), writer, instances);
        if (!execute(writer, instances, canaries, terminal)) {
            return 1;
        }
        return detailedExitCode.get() && !changes.isEmpty() ? HAS_CHANGES : 0;
    }

    /** Checks or applies a plan. Returns false if it was dropped or rolled back. */
    private boolean execute(SyncWriter writer, SyncWait instances, @Nullable CanarySync canaries, Terminal terminal)
            throws ClientException {
        SyncOutput output = instances.output();
        int changes = writer.changes().size();
        @Unsigned long listed = writer.stored().index();
        @Unsigned long since = cas.isGiven() && Long.compareUnsigned(cas.get(), listed) < 0 ? cas.get() : listed;
        if (canaries != null && yes.get()) {
            return canaries.run(since, message.get(), terminal);
        }
        List<InstanceReport> before = List.of();
        if (canaries != null) {
            canaries.plan(terminal);
        } else if (wait.isGiven() && changes > 0) {
            before = instances.prepare(yes.get(), terminal).reports();
        }
        // Even without changes, only the servers know whether a key was deleted after -cas.
        boolean needsServers = changes > 0 || since != listed;
        if (!yes.get()) {
            if (needsServers) {
                writer.check(since, output::warn);
            }
            output.notApplied(changes, since);
            return true;
        }
        instances.notice().announceWrite();
        @Unsigned long written = needsServers ? writer.apply(since, message.get(), terminal) : listed;
        if (changes > 0 && wait.isGiven()) {
            return instances.follow(before, writer, written);
        }
        if (changes > 0) {
            output.applied(changes, written);
            return true;
        }
        output.notApplied(0, since);
        if (wait.isGiven()) {
            instances.confirm(listed, terminal);
        }
        return true;
    }

    private Formats formats() throws ClientException {
        try {
            return Formats.parse(syntax.get());
        } catch (IllegalArgumentException e) {
            throw new ClientException("invalid -syntax: " + e.getMessage());
        }
    }

    private RolloutLimits limits() {
        return new RolloutLimits(
                wait.get(), observe.isGiven() ? observe.get() : null, minInstances.get(), canary.isGiven());
    }

    private void checkFlags(String prefix) throws ClientException {
        if (wait.isGiven() && !wait.get().isPositive()) {
            throw new ClientException("-wait must be positive, such as -wait=1m");
        }
        requireWait("rollback", rollback.get());
        requireWait("canary", canary.isGiven());
        requireWait("observe", observe.isGiven());
        requireWait("min-instances", minInstances.isGiven());
        if (observe.get().isNegative()) {
            throw new ClientException(
                    "invalid -observe " + GoDuration.format(observe.get()) + ": must not be negative");
        }
        if (minInstances.get() < 0) {
            throw new ClientException("invalid -min-instances " + minInstances.get() + ": must not be negative");
        }
        if (prune.get() && !force.get() && prefix.isEmpty()) {
            throw new ClientException(
                    "-prune at the root would delete every key that has no file. Pass a prefix, or -force");
        }
        int length = Bytes.of(message.get()).length();
        if (length > SyncRequest.MAX_MESSAGE_BYTES) {
            throw new ClientException(
                    "-message has " + length + " bytes, and the limit is " + SyncRequest.MAX_MESSAGE_BYTES);
        }
    }

    private void requireWait(String flag, boolean given) throws ClientException {
        if (given && !wait.isGiven()) {
            throw new ClientException("-" + flag + " requires -wait, such as -wait=1m");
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
                  $ praetor kv sync -yes -wait=1m -canary=1 config/shop shop/

              The command prints the changed keys without their values, and writes them
              only with -yes. It fails if one of them changes in the meantime.

              "kv export -dir" creates such a directory from existing keys.\
            """);
    }
}
