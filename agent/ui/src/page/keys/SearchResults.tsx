import type { JSX } from 'preact';
import { FormError } from '../../part/FormError';
import { Visible } from '../../part/Visible';
import { keyPath, valuePath } from '../../route/address';
import { Link } from '../../route/router';
import { maskExcerpt } from '../../text/secrets';
import './SearchResults.css';
import type { KeySearch, Match } from './useKeySearch';

/** Shows matches from all keys and values, not only the current folder. */
export function SearchResults({ search }: { search: KeySearch }): JSX.Element {
    const { text, matches, isSearching, error, isRestricted, loadMore } = search;
    return (
        <section class="found card" aria-label="Search results in all keys and values">
            <h2>Results in all keys and values</h2>
            <ul>
                {matches.map((match) => (
                    <li key={`${match.Kind}${match.Name}`}>
                        <Link to={pathOf(match)}>
                            <Visible text={match.Name} marked={text} />
                        </Link>
                        {match.Kind === 'value' && (
                            <p class="mono">
                                <Visible
                                    text={maskExcerpt(match.Name, match.Text).replace(/\s+/g, ' ').trim()}
                                    marked={text}
                                />
                            </p>
                        )}
                    </li>
                ))}
            </ul>
            <div class="found-foot row soft" role="status">
                {error !== undefined && (
                    <div class="found-error stack">
                        <strong>Search failed</strong>
                        <FormError error={error} />
                    </div>
                )}
                {matches.length === 0 && !isSearching && !error && 'No results. '}
                {isRestricted && !isSearching && !error && 'ACLs may hide some keys from you.'}
                {isSearching && 'Searching…'}
                {loadMore && !isSearching && (
                    <button type="button" class="button" onClick={loadMore}>
                        {error ? 'Try again' : 'Load more'}
                    </button>
                )}
            </div>
        </section>
    );
}

function pathOf({ Name }: Match): string {
    return Name.endsWith('/') ? keyPath({ action: 'folder', key: Name }) : valuePath(Name);
}
