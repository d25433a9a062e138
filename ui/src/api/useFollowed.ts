import { useEffect, useState } from 'preact/hooks';
import { ApiError, read } from './client';
import { Follower } from './Follower';
import { whenShown } from './whenShown';

interface State<T> {
    readonly path: string;
    readonly value: T;
}

/**
 * Whether a retry may succeed. If the agent itself is unreachable, the blocking queries detect that and trigger a
 * reload when it returns.
 */
function isPassing(fault: unknown): boolean {
    return fault instanceof ApiError && fault.status >= 500 && fault.status !== 501;
}

/**
 * Loads a path once, and again whenever `trigger` changes. Use it for endpoints that do not support blocking queries or
 * whose responses are too large for them. Requests are at least `seconds` apart, and the first waits `delay`
 * milliseconds. Returns undefined on error, so the page omits the data.
 */
export function useFollowed<T>(path: string | undefined, news: unknown, seconds = 1, delay = 0): T | undefined {
    const [follower, setFollower] = useState<Follower | undefined>(undefined);
    const [state, setState] = useState<State<T> | undefined>(undefined);
    useEffect(() => {
        if (path === undefined) {
            return undefined;
        }
        const next: Follower = new Follower(
            (signal) =>
                whenShown(signal)
                    .then(() => read<T>(path, { signal }))
                    .then(
                        ({ value }) => setState({ path, value }),
                        (fault) => {
                            if (!signal.aborted) {
                                setState(undefined);
                                isPassing(fault) && next.tell();
                            }
                        },
                    ),
            seconds * 1000,
            delay,
        );
        setFollower(next);
        return () => next.end();
    }, [path, seconds, delay]);
    // biome-ignore lint/correctness/useExhaustiveDependencies: a change of the trigger causes a reload
    useEffect(() => follower?.tell(), [follower, news]);
    return state?.path === path ? state?.value : undefined;
}
