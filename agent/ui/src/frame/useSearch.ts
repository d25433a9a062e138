import { useEffect, useState } from 'preact/hooks';
import { read, withQuery } from '../api/client';
import { withTimeout } from '../api/poll';
import { useDatacenter } from '../route/router';
import type { Match } from './matches';

interface Found {
    readonly Matches: readonly Match[] | null;
    /** The cursor for the next request. Empty after the last page. */
    readonly Next: string;
}

interface Search {
    readonly matches: readonly Match[];
    readonly isSearching: boolean;
    /** Whether the token cannot read everything. */
    readonly isFiltered: boolean;
    /** Why the search failed. */
    readonly error: string | undefined;
}

/** The debounce delay before searching, in milliseconds. */
const DEBOUNCE_MS = 150;
const ENOUGH = 60;
const TIMEOUT_SECONDS = 30;

/** Searches the whole cluster, following cursors until there are enough results. */
export function useSearch(text: string): Search {
    const datacenter = useDatacenter();
    const [matches, setMatches] = useState<readonly Match[]>([]);
    const [isSearching, setSearching] = useState(false);
    const [isFiltered, setFiltered] = useState(false);
    const [error, setError] = useState<string | undefined>(undefined);
    useEffect(() => {
        setError(undefined);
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
                const response = await withTimeout(
                    (signal) => read<Found>(path, { signal }),
                    TIMEOUT_SECONDS,
                    abort.signal,
                );
                const { value } = response;
                setFiltered(response.isFiltered === true);
                found.push(...(value.Matches ?? []));
                setMatches([...found]);
                after = value.Next || undefined;
            } while (after !== undefined && found.length < ENOUGH);
        };
        setSearching(true);
        const timer = setTimeout(() => {
            search()
                // Consul servers do not support search. Pages and actions are still offered.
                .catch((cause: Error) => {
                    if (!abort.signal.aborted) {
                        setMatches([]);
                        setError(`Search failed: ${cause.message}`);
                    }
                })
                .finally(() => abort.signal.aborted || setSearching(false));
        }, DEBOUNCE_MS);
        return () => {
            clearTimeout(timer);
            abort.abort();
        };
    }, [text, datacenter]);
    return { matches, isSearching, isFiltered, error };
}
