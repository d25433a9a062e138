import { useEffect, useState } from 'preact/hooks';
import { useSession } from '../session/useSession';
import { read } from './client';
import { type Live, NOTHING } from './LiveRead';
import { poll, withTimeout } from './poll';

const TIMEOUT_SECONDS = 30;

/** Loads a path every few seconds, for endpoints without blocking queries. Does nothing if the path is undefined. */
export function usePolled<T>(path: string | undefined, seconds: number): Live<T> {
    const key = `${useSession()?.accessor} ${path}`;
    const [state, setState] = useState<{ key: string; live: Live<T> }>();
    useEffect(() => {
        if (path === undefined) {
            return undefined;
        }
        const end = new AbortController();
        const load = async (signal: AbortSignal) => (await read<T>(path, { signal })).value;
        void poll(
            (signal) => withTimeout(load, TIMEOUT_SECONDS, signal),
            (live) => setState({ key, live }),
            seconds,
            end.signal,
        );
        return () => end.abort();
    }, [path, key, seconds]);
    return state?.key === key ? state.live : NOTHING;
}
