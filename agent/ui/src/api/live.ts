import { useEffect, useState } from 'preact/hooks';
import { session, TOKEN_CHANGED } from '../session/token';
import { mayBlock, shareTurn } from './blockingTurn';
import { read } from './client';
import { hasDraft } from './drafts';
import { type Environment, type Live, LiveRead, NOTHING, type Pace } from './LiveRead';
import { currentOutage, onOutageChange } from './outage';
import { pause, withTimeout } from './poll';

export type { Live } from './LiveRead';

/** A blocking query returns after a minute, plus some jitter. */
const TIMEOUT_SECONDS = 75;

const browser: Environment = {
    read: (path, signal) => withTimeout((inner) => read<unknown>(path, { signal: inner }), TIMEOUT_SECONDS, signal),
    mayBlock,
    hasDraft,
    now: () => performance.now(),
    pause,
};

/** Active queries by path. Components that watch the same path share one query. */
const reads = new Map<string, LiveRead>();

const isShown = () => document.visibilityState === 'visible';

shareTurn(() => {
    for (const each of reads.values()) {
        each.restart();
    }
});
// Background tabs stop polling.
document.addEventListener('visibilitychange', () => {
    for (const each of reads.values()) {
        isShown() ? each.resume() : each.pause();
    }
});
let secret = session()?.secret;
window.addEventListener(TOKEN_CHANGED, () => {
    // Discarding the values closes editors and dialogs, so do it only for another token.
    if (secret === session()?.secret) {
        return;
    }
    secret = session()?.secret;
    for (const each of reads.values()) {
        each.pause();
        hasDraft() ? each.refresh() : each.forget();
        isShown() && each.resume();
    }
});
// Queries that failed before an outage began or ended need not wait out their backoff.
let hadOutage = false;
onOutageChange(() => {
    if (hadOutage !== (currentOutage() !== undefined)) {
        hadOutage = !hadOutage;
        for (const each of reads.values()) {
            each.retryNow();
        }
    }
});

function listen(path: string, pace: Pace<unknown> | undefined, listener: (state: Live<unknown>) => void): () => void {
    const shared = reads.get(path) ?? new LiveRead(path, browser, pace);
    reads.set(path, shared);
    const end = shared.listen(listener);
    isShown() && shared.resume();
    return () => {
        end();
        if (shared.hasNoListeners) {
            shared.pause();
            reads.delete(path);
        }
    };
}

/**
 * Watches a path under /v1/ with a blocking query, or does nothing if the path is undefined. A page should have at most
 * two of these, because each holds a connection. `pace` must be stable across renders.
 */
export function useLive<T>(path: string | undefined, pace?: Pace<T>): Live<T> {
    const [state, setState] = useState<{ path: string | undefined; live: Live<unknown> }>({ path, live: NOTHING });
    useEffect(
        () =>
            path === undefined ? undefined : listen(path, pace as Pace<unknown>, (live) => setState({ path, live })),
        [path, pace],
    );
    // Never show the previous path's value, even for one render.
    return (state.path === path ? state.live : NOTHING) as Live<T>;
}

/** Pauses the queries under a path prefix before their object is deleted. `refresh` resumes them. */
export function stop(prefix: string): void {
    for (const [path, each] of reads) {
        path.startsWith(prefix) && each.pause();
    }
}

/** Reloads the queries under a path prefix, for changes that their endpoints cannot signal. */
export function refresh(prefix: string): void {
    for (const [path, each] of reads) {
        if (path.startsWith(prefix)) {
            each.pause();
            each.refresh();
            isShown() && each.resume();
        }
    }
}
