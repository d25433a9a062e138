package dev.praetor.testing;

/**
 * Assertions for a {@link PraetorServer}. Import {@link #assertThat} statically alongside AssertJ's.
 *
 * {@snippet lang = java :
 * assertThat(server).hasHealthyService("web").hasKey("app/color", "blue");
 * }
 */
public final class PraetorAssertions {

    private PraetorAssertions() {}

    /**
     * Starts an assertion about a server.
     *
     * @param server the server; it is started if necessary
     * @return the assertion
     */
    public static ServerAssert assertThat(PraetorServer server) {
        return new ServerAssert(server);
    }
}
