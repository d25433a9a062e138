import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useLevel } from '../../api/keys';
import { Page } from '../../part/Page';
import { Loading, Problem } from '../../part/Problem';
import { Search } from '../../part/Search';
import { useNarrow } from '../../part/useNarrow';
import { useDatacenter, useParameter } from '../../route/router';
import { filterOf } from '../../text/match';
import { Crumbs } from './Crumbs';
import './Folder.css';
import { FolderActions } from './FolderActions';
import { FolderValues } from './FolderValues';
import { KeyPanel } from './KeyPanel';
import { Level } from './Level';
import { NoKeys } from './NoKeys';
import { SearchResults } from './SearchResults';
import { Tree } from './Tree';
import { type KeySearch, useKeySearch } from './useKeySearch';

/** A folder of keys: the tree, the folder's contents, and the selected value or all values. */
export function Folder({ folder }: { folder: string }): JSX.Element {
    const datacenter = useDatacenter();
    const { value: level, error } = useLevel(folder, datacenter);
    const [selected] = useParameter('selected');
    const [filter] = useParameter('filter');
    const isNarrow = useNarrow();
    const shown = useMemo(() => {
        const matches = filterOf(filter);
        return filter === '' ? level : level?.filter((key) => matches({ name: [key.slice(folder.length)] }));
    }, [level, filter, folder]);
    const name = folder.slice(0, -1).split('/').at(-1) ?? '';
    const search = useKeySearch(filter);
    // A phone has room for either the list or the pane.
    const [view, setView] = useParameter('view');
    const showsList = !isNarrow || (selected === '' && search === undefined && view !== 'values');
    const showsPane = !isNarrow || !showsList;
    return (
        <Page
            title={folder === '' ? 'Keys' : `${name}/`}
            isWide
            above={folder !== '' && <Crumbs of={folder} />}
            actions={<FolderActions folder={folder} />}
        >
            {(showsList || selected === '') && (
                <Search hint="names and values" shown={shown?.length ?? 0} total={level?.length ?? 0}>
                    {isNarrow && search === undefined && (
                        <button
                            type="button"
                            class="button"
                            aria-pressed={view === 'values'}
                            onClick={() => setView(view === 'values' ? '' : 'values')}
                        >
                            {view === 'values' ? 'Names' : 'Values'}
                        </button>
                    )}
                </Search>
            )}
            {error && <Problem error={error} />}
            {level === undefined && !error && <Loading />}
            {level?.length === 0 && selected === '' && <NoKeys folder={folder} />}
            {shown !== undefined && level !== undefined && (level.length > 0 || selected !== '') && (
                <div class="keys">
                    <Tree folder={folder} level={level} />
                    {showsList && <Level folder={folder} keys={shown} selected={selected} />}
                    {showsPane && (
                        <Pane folder={folder} keys={shown} selected={selected} filter={filter} search={search} />
                    )}
                </div>
            )}
        </Page>
    );
}

interface PaneProps {
    readonly folder: string;
    readonly keys: readonly string[];
    readonly selected: string;
    readonly filter: string;
    readonly search: KeySearch | undefined;
}

/**
 * The pane next to the list. Shows the selected value, the global search results or all values, in that order of
 * priority.
 */
function Pane({ folder, keys, selected, filter, search }: PaneProps): JSX.Element {
    if (selected !== '') {
        return <KeyPanel key={selected} name={selected} />;
    }
    return search ? <SearchResults text={filter} search={search} /> : <FolderValues keys={keys} folder={folder} />;
}
