import { useEffect, useState } from 'preact/hooks';
import { useSession } from '../session/useSession';
import { read } from './client';
import { type Live, NOTHING } from './LiveRead';
import { poll, withTimeout } from './poll';
import { useOutage } from './useOutage';

const TIMEOUT_SECONDS = 30;

/**
 * Loads a path every few seconds, for endpoints without blocking queries. Does nothing if the path is undefined. Reloads
 * when an outage begins or ends, and keeps the last value during it.
 *
 * @param query the body of a read that is sent with POST
 */
export function usePolled<T>(path: string | undefined, seconds: number, query?: unknown): Live<T> {
    const body = JSON.stringify(query) as string | undefined;
    const key = `${useSession()?.accessor} ${path} ${body}`;
    const [state, setState] = useState<{ key: string; live: Live<T> }>();
    const hasOutage = useOutage() !== undefined;
    useEffect(() => {
        if (path === undefined) {
            return undefined;
        }
        const end = new AbortController();
        const call = body === undefined ? {} : ({ method: 'POST', body, isRead: true } as const);
        const load = async (signal: AbortSignal) => (await read<T>(path, { ...call, signal })).value;
        void poll(
            (signal) => withTimeout(load, TIMEOUT_SECONDS, signal),
            (live) => {
                const isKept =
                    hasOutage && live.error !== undefined && (live.error.status === 0 || live.error.status >= 500);
                setState((old) => (isKept && old?.key === key && old.live.value !== undefined ? old : { key, live }));
            },
            seconds,
            end.signal,
        );
        return () => end.abort();
    }, [path, body, key, seconds, hasOutage]);
    return state?.key === key ? state.live : NOTHING;
}
