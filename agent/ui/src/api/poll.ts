import { ApiError } from './client';
import type { Live } from './LiveRead';
import { whenShown } from './whenShown';

/** Sleeps, returning early if the signal aborts. */
export function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
        const end = () => {
            clearTimeout(timer);
            signal.removeEventListener('abort', end);
            resolve();
        };
        const timer = setTimeout(end, Math.max(0, milliseconds));
        signal.addEventListener('abort', end);
    });
}

type Load<T> = (signal: AbortSignal) => Promise<T>;

/** Fails with an ApiError if `load` takes too long. Otherwise a silent network failure would look like no news. */
export async function withTimeout<T>(load: Load<T>, seconds: number, signal: AbortSignal): Promise<T> {
    const timeout = AbortSignal.timeout(seconds * 1000);
    try {
        return await load(AbortSignal.any([signal, timeout]));
    } catch (error) {
        throw timeout.aborted ? new ApiError(0, `No response within ${seconds} seconds.`) : error;
    }
}

/** Calls `load` every few seconds while the tab is visible, and reports each result until the signal aborts. */
export async function poll<T>(
    load: Load<T>,
    report: (state: Live<T>) => void,
    seconds: number,
    signal: AbortSignal,
): Promise<void> {
    while (!signal.aborted) {
        const state = await whenShown(signal)
            .then(() => load(signal))
            .then(
                (value) => ({ value, error: undefined }),
                (cause) => ({
                    value: undefined,
                    error: cause instanceof ApiError ? cause : new ApiError(0, String(cause)),
                }),
            );
        if (!signal.aborted) {
            report(state);
            await pause(seconds * 1000, signal);
        }
    }
}
