package dev.praetor.consensus.jraft.net;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.ConnectException;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether nothing is listening at an address, which only a refused connection proves. An exiting process may
 * still accept connections briefly, so the check is retried. Runs on its event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the results of timers or of closing
final class Probe implements Runnable {

    private static final int MAX_ATTEMPTS = 3;
    private static final long PAUSE_MILLIS = 20;

    private final RaftDialer dialer;
    private final String memberId;
    private final String address;
    private final EventLoop loop;
    private final Consumer<Boolean> gone;
    private int attempts;

    Probe(RaftDialer dialer, String memberId, String address, EventLoop loop, Consumer<Boolean> gone) {
        this.dialer = dialer;
        this.memberId = memberId;
        this.address = address;
        this.loop = loop;
        this.gone = gone;
    }

    @Override
    public void run() {
        attempts++;
        Future<Channel> dialed = dialer.dial(memberId, address, loop);
        dialed.addListener(done -> onDialed(dialed));
    }

    private void onDialed(Future<Channel> dialed) {
        if (!dialed.isSuccess()) {
            gone.accept(isRefused(dialed.cause()));
            return;
        }
        dialed.getNow().close();
        if (attempts >= MAX_ATTEMPTS) {
            gone.accept(false);
            return;
        }
        loop.schedule(this, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static boolean isRefused(@Nullable Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof ConnectException
                    && String.valueOf(each.getMessage())
                            .toLowerCase(Locale.ROOT)
                            .contains("refused")) {
                return true;
            }
        }
        return false;
    }
}
