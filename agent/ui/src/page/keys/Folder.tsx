import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useLevel } from '../../api/keys';
import { Page } from '../../part/Page';
import { Loading, Problem } from '../../part/Problem';
import { Search } from '../../part/Search';
import { Tabs } from '../../part/Tabs';
import { useNarrow } from '../../part/useNarrow';
import { folderHistoryPath, keyPath } from '../../route/address';
import { useDatacenter, useParameter } from '../../route/router';
import { filterOf } from '../../text/match';
import { FolderHistory } from '../history/ObjectHistory';
import { Crumbs } from './Crumbs';
import './Folder.css';
import { FolderActions } from './FolderActions';
import { FolderValues } from './FolderValues';
import { KeyPanel } from './KeyPanel';
import { Level } from './Level';
import { NoKeys } from './NoKeys';
import { SearchResults } from './SearchResults';
import { Tree } from './Tree';
import { useKeySearch } from './useKeySearch';

/** A folder of keys, with tabs for its contents and its history. */
export function Folder({ folder }: { folder: string }): JSX.Element {
    const showsHistory = useParameter('view')[0] === 'history';
    const name = folder.slice(0, -1).split('/').at(-1) ?? '';
    const [contents, history] = [keyPath({ action: 'folder', key: folder }), folderHistoryPath(folder)];
    return (
        <Page
            title={folder === '' ? 'Keys' : `${name}/`}
            isWide
            above={folder !== '' && <Crumbs of={folder} />}
            actions={<FolderActions folder={folder} />}
        >
            <Tabs
                label="Folder views"
                base=""
                current={showsHistory ? history : contents}
                tabs={[
                    { path: contents, name: 'Contents' },
                    { path: history, name: 'History' },
                ]}
            />
            {showsHistory ? <FolderHistory folder={folder} /> : <Contents folder={folder} />}
        </Page>
    );
}

/** The tree, the folder's keys, and the selected value or all values. */
function Contents({ folder }: { folder: string }): JSX.Element {
    const datacenter = useDatacenter();
    const { value: level, error } = useLevel(folder, datacenter);
    const [selected] = useParameter('selected');
    const [filter] = useParameter('filter');
    const isNarrow = useNarrow();
    const shown = useMemo(() => {
        const matches = filterOf(filter);
        return filter === '' ? level : level?.filter((key) => matches({ name: [key.slice(folder.length)] }));
    }, [level, filter, folder]);
    const search = useKeySearch(filter);
    // A phone has room for either the list or the pane.
    const [view, setView] = useParameter('view');
    const showsList = !isNarrow || (selected === '' && search === undefined && view !== 'values');
    const showsPane = !isNarrow || !showsList;
    const hasKeys = shown !== undefined && level !== undefined && level.length > 0;
    return (
        <>
            {(showsList || selected === '') && (
                <Search hint="names and values" shown={shown?.length ?? 0} {...(level && { total: level.length })}>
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
            {level?.length === 0 && selected === '' && !search && <NoKeys folder={folder} />}
            <div class={hasKeys ? 'keys' : undefined}>
                {hasKeys && <Tree folder={folder} level={level} />}
                {hasKeys && showsList && <Level folder={folder} keys={shown} selected={selected} />}
                {showsPane && (
                    <div class="keys-pane stack">
                        {search && <SearchResults search={search} />}
                        {selected !== '' && (level || !error) && <KeyPanel key={selected} name={selected} />}
                        {hasKeys && selected === '' && !search && <FolderValues keys={shown} folder={folder} />}
                    </div>
                )}
            </div>
        </>
    );
}
