package dev.praetor.model.doctor;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state that decides which fixes work.
 *
 * @param problems everything that the checks found, including consequences
 */
public record Situation(Set<Fact> facts, Set<Problem> problems) {

    /** A property of the agent that gives the advice, or of its cluster. */
    public enum Fact {
        /** The agent is a server. */
        SERVER,
        /** The agent is a dev agent, so stopping it erases the data. */
        IN_MEMORY,
        /** It was set up by {@code init} or {@code join}. */
        ENROLLED,
        /** A live server has ACLs enabled. */
        SERVERS_HAVE_ACLS,
        /** Consul's servers hold the data, and any Praetor server is a standby. */
        CONSUL_IN_CHARGE
    }

    /** Collects the problems of an agent's own observations, and of the findings that it received. */
    public static Situation of(Set<Fact> facts, List<Observation> observed, List<Finding> received) {
        return new Situation(
                facts,
                Stream.concat(
                                observed.stream().flatMap(each -> Stream.ofNullable(each.problem())),
                                received.stream().flatMap(each -> each.knownProblems().stream()))
                        .collect(Collectors.toSet()));
    }

    boolean is(Fact fact) {
        return facts.contains(fact);
    }

    boolean has(Problem problem) {
        return problems.contains(problem);
    }

    boolean consulIsInCharge() {
        return is(Fact.CONSUL_IN_CHARGE) || has(Problem.STANDBY) || has(Problem.STANDBY_MISMATCH);
    }

    boolean hasLeader() {
        return problems.stream().noneMatch(Problem::meansNoLeader);
    }

    boolean acceptsWrites() {
        return hasLeader() && !has(Problem.MIGRATION_PAUSED) && !has(Problem.MIGRATION_CONFLICT);
    }
}
