import { useEffect, useState } from 'preact/hooks';
import { useSession } from '../session/useSession';
import { type Digest, HistoryFeed } from './HistoryFeed';
import { type HistoryPage, readHistory } from './history';
import { type Live, NOTHING } from './LiveRead';
import { poll, withTimeout } from './poll';

const POLL_SECONDS = 2;
const TIMEOUT_SECONDS = 30;

interface History extends Live<HistoryPage> {
    readonly loadOlder?: () => Promise<void>;
}

/**
 * Loads the first page of a history query and, if `isLive`, keeps adding new records. `digest` must be stable across
 * renders.
 */
export function useHistory(path: string, isLive: boolean, seconds = POLL_SECONDS, digest?: Digest): History {
    const key = `${useSession()?.accessor} ${path}`;
    const [state, setState] = useState<{ key: string; history: History }>();
    useEffect(() => {
        const end = new AbortController();
        const feed = new HistoryFeed(
            path,
            (page) => withTimeout((signal) => readHistory(page, signal), TIMEOUT_SECONDS, end.signal),
            digest,
        );
        let last: Live<HistoryPage> = NOTHING;
        const report = ({ value, error }: Live<HistoryPage>) => {
            if (error !== undefined || last.error !== undefined || value?.records !== last.value?.records) {
                // Keep the records through an outage, when they are needed most.
                last = { value: value ?? (error?.isDenied ? undefined : last.value), error };
                setState({ key, history: { ...last, loadOlder } });
            }
        };
        const loadOlder = async () => report({ value: await feed.loadOlder(), error: undefined });
        const polling = new AbortController();
        const onResult = (result: Live<HistoryPage>) => {
            report(result);
            const status = result.error?.status;
            const isPermanent = status === 501 || (status !== undefined && status >= 400 && status < 429);
            if (isPermanent || (!isLive && status === undefined)) {
                polling.abort();
            }
        };
        void poll(() => feed.loadNewer(), onResult, seconds, polling.signal);
        return () => {
            polling.abort();
            end.abort();
        };
    }, [path, key, isLive, seconds, digest]);
    return state?.key === key ? state.history : NOTHING;
}
