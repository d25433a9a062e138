import { useCallback, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { isUnsupported, read, withQuery } from '../../api/client';
import { withTimeout } from '../../api/poll';
import { useDatacenter } from '../../route/router';
import { useSession } from '../../session/useSession';
import { settings } from '../../settings';
import { filterOf, termsOf, textOf } from '../../text/match';

export interface Match {
    readonly Kind: 'key' | 'value';
    readonly Name: string;
    /** The matching excerpt of a value. */
    readonly Text?: string;
}

interface Found {
    readonly Matches: readonly Match[] | null;
    /** The cursor for the next request. Empty after the last page. */
    readonly Next: string;
}

export interface KeySearch {
    /** The text that the servers search for. */
    readonly text: string;
    readonly matches: readonly Match[];
    readonly isSearching: boolean;
    /** Why the last request failed. The matches are then incomplete. */
    readonly error: unknown;
    /** Whether ACLs may hide matches. */
    readonly isRestricted: boolean;
    /** Loads more results, or repeats a failed request. Undefined when there are no more. */
    readonly loadMore: (() => void) | undefined;
}

const BATCH_SIZE = 50;
const TIMEOUT_SECONDS = 30;

interface State extends Omit<KeySearch, 'text' | 'loadMore'> {
    readonly next: string;
}

const STARTED: State = { matches: [], next: '', isSearching: true, error: undefined, isRestricted: false };

/**
 * Searches all keys and values, and omits the keys that the filter excludes by name. Returns undefined if there is
 * nothing to search for or the servers do not support search.
 */
export function useKeySearch(filter: string): KeySearch | undefined {
    const terms = termsOf(filter);
    const text = textOf(terms.filter((term) => !term.isExcluded));
    const exclusions = textOf(terms.filter((term) => term.isExcluded));
    const datacenter = useDatacenter();
    const secret = useSession()?.secret;
    const [state, setState] = useState(STARTED);
    const running = useRef<AbortController>(undefined);

    const search = useCallback(
        async (start: State) => {
            running.current?.abort();
            running.current = new AbortController();
            const { signal } = running.current;
            const isWanted = filterOf(exclusions);
            const isAnonymous = settings.aclsEnabled && secret === undefined;
            let now: State = { ...start, isSearching: true, error: undefined };
            try {
                // Each request scans only part of the keys, so a page can be empty and still have a cursor.
                do {
                    setState(now);
                    const path = withQuery('/v1/praetor/search', {
                        q: text,
                        in: 'keys,values',
                        limit: BATCH_SIZE,
                        dc: datacenter,
                        after: now.next || undefined,
                    });
                    const load = (inner: AbortSignal) => read<Found>(path, { signal: inner });
                    const { value, isFiltered } = await withTimeout(load, TIMEOUT_SECONDS, signal);
                    const found = (value.Matches ?? []).filter(({ Name }) => isWanted({ name: [Name] }));
                    const isRestricted = isFiltered || isAnonymous;
                    now = { ...now, matches: [...now.matches, ...found], next: value.Next, isRestricted };
                } while (now.next !== '' && now.matches.length < start.matches.length + BATCH_SIZE);
            } catch (error) {
                now = { ...now, error };
            }
            if (!signal.aborted) {
                setState({ ...now, isSearching: false });
            }
        },
        [text, exclusions, datacenter, secret],
    );
    // A plain effect would show the previous results under the new text for a moment.
    useLayoutEffect(() => {
        if (text !== '') {
            void search(STARTED);
        }
        return () => running.current?.abort();
    }, [text, search]);

    if (text === '' || isUnsupported(state.error)) {
        return undefined;
    }
    return { ...state, text, loadMore: state.next === '' && !state.error ? undefined : () => void search(state) };
}
