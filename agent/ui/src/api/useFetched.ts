import { useEffect, useState } from 'preact/hooks';
import { useSession } from '../session/useSession';
import { read } from './client';
import { type Live, NOTHING } from './LiveRead';
import { useOptional } from './optional';
import { withTimeout } from './poll';
import { ThrottledTask } from './ThrottledTask';
import { whenShown } from './whenShown';

interface State<T> {
    readonly key: string;
    readonly live: Live<T>;
}

const TIMEOUT_SECONDS = 30;

/**
 * Loads a path once, and again whenever `trigger` changes. Use it for endpoints that do not support blocking queries or
 * whose responses are too large for them. Requests are at least `seconds` apart, and the first waits `delay`
 * milliseconds. Returns undefined on error; see `useOptional`.
 */
export function useFetched<T>(path: string | undefined, trigger: unknown, seconds = 1, delay = 0): T | undefined {
    return useOptional(useFetchedOrError<T>(path, trigger, seconds, delay));
}

/** Like `useFetched`, for data that a page cannot do without. */
export function useFetchedOrError<T>(path: string | undefined, trigger: unknown, seconds = 1, delay = 0): Live<T> {
    // Another token may see different data.
    const key = `${useSession()?.accessor} ${path}`;
    const [task, setTask] = useState<ThrottledTask | undefined>(undefined);
    const [state, setState] = useState<State<T> | undefined>(undefined);
    // biome-ignore lint/correctness/useExhaustiveDependencies: a new task would load again, so the pace is set below
    useEffect(() => {
        if (path === undefined) {
            return undefined;
        }
        const next: ThrottledTask = new ThrottledTask(
            (signal) =>
                whenShown(signal)
                    .then(() => withTimeout((inner) => read<T>(path, { signal: inner }), TIMEOUT_SECONDS, signal))
                    .then(
                        ({ value }) => setState({ key, live: { value, error: undefined } }),
                        (error) => {
                            if (!signal.aborted) {
                                setState({ key, live: { value: undefined, error } });
                                error.isTransient && next.trigger();
                            }
                        },
                    ),
            seconds * 1000,
            delay,
        );
        setTask(next);
        return () => next.end();
    }, [path, key, delay]);
    useEffect(() => {
        if (task !== undefined) {
            task.pace = seconds * 1000;
        }
    }, [task, seconds]);
    // biome-ignore lint/correctness/useExhaustiveDependencies: a change of the trigger causes a reload
    useEffect(() => task?.trigger(), [task, trigger]);
    return state !== undefined && state.key === key ? state.live : NOTHING;
}
