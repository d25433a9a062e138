package dev.praetor.consensus.jraft;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One way to interrupt a membership change. Servers are letters, and sets of them are strings. The leader is {@code a},
 * the other voters follow in the alphabet, and new servers are {@code x} and {@code y}.
 *
 * <p>The text form is {@code VOTERS STEPS ENTRY STORED ABSENT FAULT VICTIMS}, with {@code -} for an empty set.
 *
 * @param steps the changes in order, of which the last is interrupted
 * @param entry the last configuration entry that the leader appends
 * @param stored the followers that store this entry
 * @param absent the followers that miss all steps
 * @param victims the servers that the fault hits
 */
record Interruption(
        String voters, List<Step> steps, Entry entry, String stored, String absent, Fault fault, String victims) {

    /** A change of the voters appends both entries, and any other change only the final one. */
    enum Entry {
        JOINT,
        FINAL
    }

    enum Fault {
        /** The victims stop, and start again later. */
        CRASH,
        /** The victims' messages wait, and arrive later. */
        FREEZE,
        /** The links between the victims and the other servers fail for a while. */
        CUT,
        /** The victims never return, and the operator runs {@code raft recover} if there is no quorum. */
        LOSS_AND_RECOVER,
        /** The victims never return, and the operator writes {@code peers.json} if there is no quorum. */
        LOSS_AND_PEERS_JSON;

        boolean isPermanent() {
            return this == LOSS_AND_RECOVER || this == LOSS_AND_PEERS_JSON;
        }
    }

    /** The text form is the action's sign and the server. */
    record Step(char action, String server) {
        static final char ADD = '+';
        static final char PROMOTE = '^';
        static final char DEMOTE = '_';
        static final char REMOVE = '-';

        static List<Step> parse(String text) {
            List<Step> steps = new ArrayList<>();
            for (int at = 0; at < text.length(); at += 2) {
                steps.add(new Step(text.charAt(at), text.substring(at + 1, at + 2)));
            }
            return steps;
        }

        String votersAfter(String before) {
            return switch (action) {
                case ADD -> before;
                case PROMOTE -> before + server;
                default -> without(before, server);
            };
        }

        @Override
        public String toString() {
            return action + server;
        }
    }

    static Interruption parse(String text) {
        String[] fields = text.split(" +", -1);
        return new Interruption(
                fields[0],
                Step.parse(fields[1]),
                Entry.valueOf(fields[2]),
                without(fields[3], "-"),
                without(fields[4], "-"),
                Fault.valueOf(fields[5]),
                without(fields[6], "-"));
    }

    /** Returns every interruption of every change, for two to five servers. */
    static List<Interruption> all() {
        Set<Interruption> all = new LinkedHashSet<>();
        for (String voters : List.of("a", "ab", "abc", "abcd", "abcde")) {
            // Removals and demotions of a follower and of the leader, an addition, growth, and both ways to replace.
            for (String change : List.of("-b", "-a", "_b", "_a", "+x", "+x^x", "+x^x+y^y", "+x^x-b", "-b+x^x")) {
                addAll(all, voters, Step.parse(change));
            }
        }
        return List.copyOf(all);
    }

    /** Servers in the same role are interchangeable, so it is enough to vary how many of them a set has. */
    private static void addAll(Set<Interruption> all, String voters, List<Step> steps) {
        Interruption base = new Interruption(voters, steps, Entry.FINAL, "", "", Fault.CRASH, "");
        String servers = base.servers();
        boolean shrinks = steps.stream().anyMatch(step -> step.action() == Step.REMOVE || step.action() == Step.DEMOTE);
        if (servers.length() > 5 || (shrinks && voters.length() == 1)) {
            return;
        }
        String subject = steps.getLast().server();
        String followers = without(servers, "a");
        String removed = without(voters, base.votersAfter(steps.size() - 1));
        String bystander = voters.substring(voters.length() - 1);
        // The others must be a quorum without the absent server. Missing a single removal is like missing its entries.
        boolean mayBeAbsent = steps.size() > 1 && voters.length() > (shrinks ? 3 : 2);
        for (String absent : mayBeAbsent ? List.of("", bystander) : List.of("")) {
            String present = without(followers, absent + removed);
            String others = without(present, subject);
            List<String> reached =
                    absent.isEmpty() ? List.of("", without(subject, "a"), others, present) : List.of(subject, present);
            List<String> hit = List.of(
                    "a",
                    subject,
                    followers,
                    without(servers, subject),
                    "a" + others.substring(0, Math.min(1, others.length())));
            for (Entry entry : steps.getLast().action() == Step.ADD ? List.of(Entry.FINAL) : List.of(Entry.values())) {
                for (String stored : reached) {
                    for (String victims : hit) {
                        for (Fault fault : Fault.values()) {
                            Interruption next = new Interruption(voters, steps, entry, stored, absent, fault, victims);
                            if (next.isDistinct()) {
                                all.add(next);
                            }
                        }
                    }
                }
            }
        }
    }

    /** A permanent loss needs a survivor with data. If it leaves a quorum, it adds nothing to a crash. */
    private boolean isDistinct() {
        String survivors = without(servers(), victims);
        String empty =
                steps.getLast().action() == Step.ADD ? without(steps.getLast().server(), stored) : "";
        return !fault.isPermanent()
                || (!isQuorum(survivors) && !without(survivors, empty).isEmpty());
    }

    String servers() {
        return voters
                + steps.stream()
                        .filter(step -> step.action() == Step.ADD)
                        .map(Step::server)
                        .collect(Collectors.joining());
    }

    /** Returns the voters after a number of steps. */
    String votersAfter(int count) {
        String result = voters;
        for (Step step : steps.subList(0, count)) {
            result = step.votersAfter(result);
        }
        return result;
    }

    /** Returns whether some servers are a majority of the voters both before and after the interrupted step. */
    boolean isQuorum(String servers) {
        return isMajority(servers, votersAfter(steps.size() - 1)) && isMajority(servers, votersAfter(steps.size()));
    }

    private static boolean isMajority(String servers, String voters) {
        return 2 * without(voters, servers).length() < voters.length();
    }

    static String without(String servers, String removed) {
        return letters(servers).stream().filter(each -> !removed.contains(each)).collect(Collectors.joining());
    }

    static List<String> letters(String servers) {
        return servers.chars().mapToObj(Character::toString).toList();
    }

    @Override
    public String toString() {
        return String.join(
                " ",
                voters,
                steps.stream().map(Step::toString).collect(Collectors.joining()),
                entry.name(),
                stored.isEmpty() ? "-" : stored,
                absent.isEmpty() ? "-" : absent,
                fault.name(),
                victims);
    }
}
