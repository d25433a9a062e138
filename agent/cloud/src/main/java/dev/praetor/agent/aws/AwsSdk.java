package dev.praetor.agent.aws;

import java.io.IOException;

/** Detects the AWS SDK without loading it. The server for tests does not bundle it. */
public final class AwsSdk {

    private AwsSdk() {}

    /** Call before touching any class that uses the SDK. */
    public static void require() throws IOException {
        if (AwsSdk.class.getResource("/software/amazon/awssdk/core/SdkClient.class") == null) {
            throw new IOException("this build does not include the AWS SDK; use the praetor command");
        }
    }
}
