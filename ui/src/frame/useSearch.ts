import { useEffect, useState } from 'preact/hooks';
import { read, withQuery } from '../api/client';
import { useDatacenter } from '../route/router';
import type { Match } from './matches';

interface Found {
    readonly Matches: readonly Match[] | null;
    /** The cursor for the next request. Empty after the last page. */
    readonly Next: string;
}

/** The debounce delay before searching, in milliseconds. */
const DEBOUNCE_MS = 150;
const ENOUGH = 60;

/** Searches the whole cluster, following cursors until there are enough results. */
export function useSearch(text: string): { readonly matches: readonly Match[]; readonly isSearching: boolean } {
    const datacenter = useDatacenter();
    const [matches, setMatches] = useState<readonly Match[]>([]);
    const [isSearching, setSearching] = useState(false);
    useEffect(() => {
        if (text === '') {
            setMatches([]);
            setSearching(false);
            return undefined;
        }
        const abort = new AbortController();
        const search = async () => {
            const found: Match[] = [];
            let after: string | undefined;
            do {
                const path = withQuery('/v1/praetor/search', { q: text, dc: datacenter, limit: ENOUGH, after });
                const { value } = await read<Found>(path, { signal: abort.signal });
                found.push(...(value.Matches ?? []));
                setMatches([...found]);
                after = value.Next || undefined;
            } while (after !== undefined && found.length < ENOUGH);
        };
        setSearching(true);
        const timer = setTimeout(() => {
            search()
                // Consul servers do not support search. Pages and actions are still offered.
                .catch(() => abort.signal.aborted || setMatches([]))
                .finally(() => abort.signal.aborted || setSearching(false));
        }, DEBOUNCE_MS);
        return () => {
            clearTimeout(timer);
            abort.abort();
        };
    }, [text, datacenter]);
    return { matches, isSearching };
}
