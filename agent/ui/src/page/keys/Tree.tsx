import type { JSX, TargetedKeyboardEvent } from 'preact';
import { useCallback, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { readLevel } from '../../api/keys';
import { Icon } from '../../part/Icon';
import { notifyError } from '../../part/notices';
import { Visible } from '../../part/Visible';
import { keyPath } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import './Tree.css';

interface TreeProps {
    readonly folder: string;
    /** The folder's current contents. */
    readonly level: readonly string[];
}

/** The maximum number of subfolders shown per folder. The list shows the rest. */
const MAX_ITEMS = 200;

/** The folder tree. Each folder is loaded when it is expanded. */
export function Tree({ folder, level }: TreeProps): JSX.Element {
    const datacenter = useDatacenter();
    const [read, setRead] = useState<ReadonlyMap<string, readonly string[]>>(new Map());
    const [open, setOpen] = useState<ReadonlySet<string>>(new Set());
    const above = useMemo(() => foldersAbove(folder), [folder]);
    const known = useMemo(() => new Map(read).set(folder, foldersIn(level, folder)), [read, folder, level]);

    const load = useCallback(
        async (each: string) => {
            try {
                const folders = foldersIn(await readLevel(each, datacenter), each);
                setRead((old) => new Map(old).set(each, folders));
            } catch (error) {
                // An open folder without rows would claim to have no subfolders.
                setOpen((old) => new Set([...old].filter((name) => name !== each)));
                notifyError(error);
            }
        },
        [datacenter],
    );
    useEffect(() => {
        setOpen((old) => new Set([...old, ...above, folder]));
        for (const each of above) {
            void load(each);
        }
    }, [above, folder, load]);

    const tree = useRef<HTMLElement>(null);
    const scrolledTo = useRef<string>(undefined);
    // Runs after every render, because the row appears only when all of its ancestors have loaded.
    useEffect(() => {
        const row = tree.current?.querySelector('.current');
        if (tree.current && row && scrolledTo.current !== folder) {
            scrolledTo.current = folder;
            scrollToRow(tree.current, row);
        }
    });

    const toggle = (each: string) => {
        const isOpening = !open.has(each);
        const next = new Set(open);
        isOpening ? next.add(each) : next.delete(each);
        setOpen(next);
        if (isOpening) {
            void load(each);
        }
    };
    const branch = (parent: string): JSX.Element | null => {
        const folders = known.get(parent) ?? [];
        const shown = folders.filter((each, index) => index < MAX_ITEMS || folder.startsWith(each));
        return folders.length === 0 ? null : (
            <ul>
                {shown.map((each) => (
                    <li key={each}>
                        <div class={each === folder ? 'tree-row current' : 'tree-row'} data-folder={each}>
                            <button
                                type="button"
                                tabIndex={-1}
                                aria-expanded={open.has(each)}
                                aria-label={`Folders in ${each}`}
                                onClick={() => toggle(each)}
                            >
                                <Icon name={open.has(each) ? 'down' : 'right'} size={12} />
                            </button>
                            <Link
                                to={keyPath({ action: 'folder', key: each })}
                                class="cut"
                                aria-current={each === folder ? 'page' : undefined}
                            >
                                <Visible text={each.slice(parent.length, -1) || '(no name)'} />
                            </Link>
                        </div>
                        {open.has(each) && branch(each)}
                    </li>
                ))}
                {folders.length > shown.length && (
                    <li class="tree-more soft">and {(folders.length - shown.length).toLocaleString('en')} more</li>
                )}
            </ul>
        );
    };
    const press = (event: TargetedKeyboardEvent<HTMLElement>) => {
        const row = (event.target as HTMLElement).closest<HTMLElement>('.tree-row');
        const links = [...event.currentTarget.querySelectorAll<HTMLElement>('a')];
        const index = links.indexOf(event.target as HTMLElement);
        const name = row?.dataset.folder;
        if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
            links[index + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
        } else if (name !== undefined && event.key === (open.has(name) ? 'ArrowLeft' : 'ArrowRight')) {
            toggle(name);
        } else {
            return;
        }
        event.preventDefault();
    };
    return (
        <nav ref={tree} class="tree card no-print" aria-label="Folders" onKeyDown={press}>
            <div class={folder === '' ? 'tree-row current' : 'tree-row'}>
                <Link to={keyPath({ action: 'folder', key: '' })} aria-current={folder === '' ? 'page' : undefined}>
                    Keys
                </Link>
            </div>
            {branch('')}
        </nav>
    );
}

/** Centers a row that is out of view. Unlike `scrollIntoView`, this leaves the page itself where it is. */
function scrollToRow(tree: HTMLElement, row: Element): void {
    const { top, bottom } = tree.getBoundingClientRect();
    const visibleBottom = Math.min(bottom, window.innerHeight);
    const place = row.getBoundingClientRect();
    if (place.top < top || place.bottom > visibleBottom) {
        tree.scrollTop += place.top - (top + visibleBottom) / 2;
    }
}

function foldersIn(keys: readonly string[], folder: string): readonly string[] {
    return keys.filter((key) => key.endsWith('/') && key !== folder);
}

/** Returns a folder's ancestors, starting at the root. */
function foldersAbove(folder: string): readonly string[] {
    const names = folder.split('/').slice(0, -1);
    return names.map((_, index) =>
        names
            .slice(0, index)
            .map((name) => `${name}/`)
            .join(''),
    );
}
