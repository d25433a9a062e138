package dev.praetor.agent.process;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.epoll.Epoll;
import io.netty.util.NetUtil;
import java.security.SecureRandom;
import java.time.ZoneId;
import java.util.concurrent.CompletableFuture;

/** Initializes the slow parts of the JDK and Netty on other threads while the agent reads its configuration. */
@SuppressWarnings({"ReturnValueIgnored", "CheckReturnValue"}) // only the initialization matters
final class Preloader {

    private final CompletableFuture<Void> netty;

    private Preloader(CompletableFuture<Void> netty) {
        this.netty = netty;
    }

    static Preloader start() {
        startThread(Preloader::loadJdk);
        return new Preloader(CompletableFuture.runAsync(Preloader::loadNetty, Preloader::startThread));
    }

    /**
     * Must be called before any use of Netty other than {@link NetUtil}. Netty's classes depend on each other, so two
     * threads that initialize them in different orders can deadlock.
     */
    void awaitNetty() {
        netty.join();
    }

    private static void startThread(Runnable task) {
        Thread.ofPlatform().name("preloader").daemon().start(task);
    }

    private static void loadJdk() {
        // This looks up a service provider, which opens every jar on the class path.
        ZoneId.systemDefault().getRules();
        new SecureRandom().nextInt();
    }

    private static void loadNetty() {
        NetUtil.isIpV4StackPreferred();
        Epoll.isAvailable();
        PooledByteBufAllocator.DEFAULT.isDirectBufferPooled();
        DefaultChannelId.newInstance();
    }
}
