import dev.praetor.client.PraetorClient;
import dev.praetor.testing.PraetorServer;
import java.time.Duration;

/** Runs from source on Java 17, with only the client, the test server and the JUnit API on the class path. */
public class Outside {

    public static void main(String[] arguments) {
        try (PraetorServer server = PraetorServer.create().withConsulCommand("kv put app/colour blue")) {
            PraetorClient client = server.client();
            System.out.println(client.keys().get("app/colour").orElse("none"));
            server.register("web", 8080, Duration.ofSeconds(10));
            System.out.println(client.services().instances("web").size());
            server.clock().advance(Duration.ofSeconds(11));
            System.out.println(client.services().instances("web").size());
            client.keys().put("app/colour", "red");
            server.reset();
            System.out.println(client.keys().get("app/colour").orElse("none"));
        }
    }
}
