package com.example;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.Watch;
import java.util.List;

/** Follows the feature flags under {@code shop/flags}. Try {@code praetor kv put shop/flags/dark_mode true}. */
public final class FeatureFlags {
    /** The constructor validates each update. If it throws, the previous flags stay in effect. */
    record Flags(boolean darkMode, int checkoutPercent, List<String> betaUsers) {
        Flags {
            if (checkoutPercent < 0 || checkoutPercent > 100) {
                throw new IllegalArgumentException("checkoutPercent must be between 0 and 100");
            }
        }

        /** Each user keeps the same decision until the percentage changes. */
        boolean usesNewCheckout(String user) {
            return betaUsers.contains(user) || Math.floorMod(user.hashCode(), 100) < checkoutPercent;
        }
    }

    private FeatureFlags() {}

    public static void main(String[] args) {
        try (PraetorClient client = PraetorClient.create()) {
            for (Flags flags : watch(client).onProblem(problem -> System.err.println(problem.getMessage()))) {
                System.out.println(flags + "; new checkout for alice: " + flags.usesNewCheckout("alice"));
            }
        }
    }

    static Watch<Flags> watch(PraetorClient client) {
        return client.configuration("shop").bind("flags", new Flags(false, 0, List.of()));
    }
}
