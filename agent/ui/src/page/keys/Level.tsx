import type { JSX, TargetedFocusEvent } from 'preact';
import { useCallback, useMemo, useRef } from 'preact/hooks';
import { Icon } from '../../part/Icon';
import { type Column, List } from '../../part/List';
import { Empty } from '../../part/Problem';
import { Visible } from '../../part/Visible';
import { keyPath, valuePath } from '../../route/address';
import { useParameter } from '../../route/router';

interface LevelProps {
    readonly folder: string;
    /** Full key names in order. Folders end with a slash. */
    readonly keys: readonly string[];
    readonly selected: string;
}

const self = (key: string) => key;

/** How long keyboard focus must stay on a key before its value is loaded, in milliseconds. */
const DEBOUNCE_MS = 90;

/** Lists the folders and keys directly in a folder. */
export function Level({ folder, keys, selected }: LevelProps): JSX.Element {
    const sort = useParameter('sort', 'Name:asc');
    const [, select] = useParameter('selected');
    const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
    const rows = useMemo(() => {
        const folders = keys.filter((key) => isFolder(key, folder));
        const values = keys.filter((key) => !isFolder(key, folder));
        return sort[0] === 'Name:desc' ? [...folders.reverse(), ...values.reverse()] : [...folders, ...values];
    }, [keys, folder, sort[0]]);
    const columns = useMemo<readonly Column<string>[]>(
        () => [
            {
                name: 'Name',
                width: 'minmax(0, 1fr)',
                sort: 'Name',
                cell: (key) => <Name folder={folder} of={key} />,
            },
        ],
        [folder],
    );
    const to = useCallback(
        (key: string) => (isFolder(key, folder) ? keyPath({ action: 'folder', key }) : valuePath(key)),
        [folder],
    );
    const follow = (event: TargetedFocusEvent<HTMLDivElement>) => {
        const target = event.target as HTMLElement;
        const row = rows[Number(target.closest<HTMLElement>('[data-index]')?.dataset.index)];
        clearTimeout(timer.current);
        if (selected !== '' && row !== undefined && !isFolder(row, folder) && target.matches(':focus-visible')) {
            timer.current = setTimeout(() => select(row), DEBOUNCE_MS);
        }
    };
    if (rows.length === 0) {
        return <Empty title="No matching names in this folder" />;
    }
    return (
        <div class="keys-level" onFocusCapture={follow}>
            <List
                label="Keys and folders"
                rows={rows}
                columns={columns}
                keyOf={self}
                to={to}
                current={selected}
                sort={sort}
                height={32}
                heightOnPhone={46}
            />
        </div>
    );
}

/** A folder lists itself if a key with the folder's name exists. */
function isFolder(key: string, folder: string): boolean {
    return key.endsWith('/') && key !== folder;
}

function Name({ folder, of }: { folder: string; of: string }): JSX.Element {
    const name = of.slice(folder.length);
    if (!isFolder(of, folder)) {
        return (
            <span class="keys-name">
                <Icon name="file" size={15} />
                {name === '' ? <span class="soft">(folder value)</span> : <Visible text={name} />}
            </span>
        );
    }
    return (
        <span class="keys-name">
            <Icon name="keys" size={15} />
            <span class="text">
                {name === '/' ? <span class="soft">(no name)</span> : <Visible text={name.slice(0, -1)} />}/
            </span>
        </span>
    );
}
