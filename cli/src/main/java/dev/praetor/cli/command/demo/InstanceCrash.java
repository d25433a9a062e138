package dev.praetor.cli.command.demo;

import dev.praetor.cli.client.ClientException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Claims that a crashed instance leaves DNS long before its next regular check. */
record InstanceCrash(Workspace workspace, DemoPorts ports, DemoApi api, Narrator narrator) implements Step {

    /** Far below the check's interval, and yet enough for a busy machine. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static final Duration UPTIME = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final byte[] QUERY =
            "\0\1\1\0\0\1\0\0\0\0\0\0\6search\7service\6consul\0\0\1\0\1".getBytes(StandardCharsets.ISO_8859_1);
    private static final int NXDOMAIN = 3;

    @Override
    public String title() {
        return "Kill an instance";
    }

    @Override
    public String introduction() {
        return """
            A search service has a health check once a minute. If it crashes, its agent
            should notice the closed port, and remove it from DNS at once.\
            """;
    }

    @Override
    public Verdict run() throws IOException, ClientException, InterruptedException {
        try (ShopInstance instance = ShopInstance.start(workspace.path("shop-1/current"))) {
            api.send("PUT", "/v1/agent/service/register", """
                {"Name": "search", "Port": %1$s, "Check": {"TCP": "127.0.0.1:%1$s", "Interval": "1m"}}
                """.formatted(instance.port()));
            narrator.shell("dig @127.0.0.1 -p " + ports.dns() + " search.service.consul");
            if (!Polling.becomesTrue(this::isInDns)) {
                return new Verdict(false, "The instance never appeared in DNS.");
            }
            Thread.sleep(UPTIME);
            narrator.say("  The instance is in DNS. Now its port closes, as in a crash.");
        }
        long start = System.nanoTime();
        boolean left = Polling.becomesTrue(POLL_INTERVAL, () -> !isInDns());
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        api.send("PUT", "/v1/agent/service/deregister/search", "");
        return new Verdict(
                left && time.compareTo(LIMIT) < 0,
                (left ? "It left DNS after " : "It was still in DNS after ") + Narrator.format(time)
                        + ", with a check once a minute.\nNoticing a dead machine still takes seconds.");
    }

    /** Fails unless the agent says whether the name exists, so that an error never counts as a removal. */
    private boolean isInDns() throws ClientException {
        byte[] response = new byte[512];
        try (DatagramSocket socket = new DatagramSocket(0, DemoPorts.LOOPBACK)) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            socket.send(new DatagramPacket(QUERY, QUERY.length, DemoPorts.LOOPBACK, ports.dns()));
            socket.receive(new DatagramPacket(response, response.length));
        } catch (IOException e) {
            throw new ClientException("the DNS query failed: " + e.getMessage());
        }
        int code = response[3] & 0xF;
        if (code != 0 && code != NXDOMAIN) {
            throw new ClientException("the DNS query failed with response code " + code);
        }
        return response[7] != 0; // the number of answer records
    }
}
