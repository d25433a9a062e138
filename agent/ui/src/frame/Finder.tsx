import type { JSX, TargetedKeyboardEvent } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { copy } from '../part/Copy';
import { Dialog } from '../part/dialogs';
import { focusPage } from '../part/focus';
import { Icon, type IconName } from '../part/Icon';
import { attempt } from '../part/notices';
import { addressOf, useDatacenter, useNavigate } from '../route/router';
import { useSession } from '../session/useSession';
import { settings } from '../settings';
import { maskExcerpt } from '../text/secrets';
import { commandsFor } from './commands';
import './Finder.css';
import { type Match, pathOfMatch } from './matches';
import { useSearch } from './useSearch';

let show: ((isOpen: boolean) => void) | undefined;

/** Opens the global search dialog. */
export function openFinder(): void {
    show?.(true);
}

const KINDS: Readonly<Record<Match['Kind'], { readonly name: string; readonly icon: IconName }>> = {
    service: { name: 'Service', icon: 'services' },
    instance: { name: 'Instance', icon: 'services' },
    node: { name: 'Node', icon: 'nodes' },
    key: { name: 'Key', icon: 'keys' },
    value: { name: 'Value', icon: 'file' },
    session: { name: 'Session', icon: 'lock' },
};

interface Entry {
    readonly id: string;
    readonly icon: IconName;
    readonly name: string;
    readonly detail: string;
    readonly kind: string;
    readonly to: string;
}

function entryOf(match: Match): Entry {
    const { name, icon } = KINDS[match.Kind];
    const title = match.Kind === 'instance' || match.Kind === 'session' ? match.ID || match.Name : match.Name;
    const text = match.Kind === 'value' ? maskExcerpt(match.Name, match.Text) : match.Text;
    const detail = [text, match.Kind === 'node' ? '' : match.Node].filter(Boolean).join(' · ');
    return {
        id: [match.Kind, match.Name, match.Node, match.ID].join('\n'),
        icon,
        name: title,
        detail,
        kind: name,
        to: pathOfMatch(match),
    };
}

/** The global search dialog. Render it once. */
export function Finder(): JSX.Element | null {
    const [isOpen, setOpen] = useState(false);
    useLayoutEffect(() => {
        show = setOpen;
        return () => {
            show = undefined;
        };
    }, []);
    return isOpen ? <Box onClose={() => setOpen(false)} /> : null;
}

function Box({ onClose }: { onClose: () => void }): JSX.Element {
    const [text, setText] = useState('');
    const [opener] = useState(document.activeElement);
    const { matches, isSearching, isFiltered, error } = useSearch(text.trim());
    const isAnonymous = useSession() === null && settings.aclsEnabled;
    const hint = isAnonymous ? ' Log in to search more.' : isFiltered ? ' ACLs may hide some from your token.' : '';
    const [chosen, setChosen] = useState(0);
    const datacenter = useDatacenter();
    const go = useNavigate();
    const entries = useMemo<readonly Entry[]>(() => {
        const commands = commandsFor(text).map((each) => ({ ...each, id: each.name, detail: '', kind: 'Page' }));
        const found = matches.map(entryOf);
        return text.trim() === '' ? commands : [...commands.slice(0, 3), ...found];
    }, [text, matches]);
    const index = Math.min(chosen, entries.length - 1);

    const open = (entry: Entry, inNewTab: boolean) => {
        if (inNewTab) {
            window.open(addressOf(datacenter, entry.to), '_blank', 'noopener');
            return;
        }
        onClose();
        go(entry.to);
        // Wait until the dialog has closed and the page has rendered.
        setTimeout(() => focusPage(opener));
    };
    const handleKey = (event: TargetedKeyboardEvent<HTMLInputElement>) => {
        const entry = entries[index];
        const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
        if (step !== 0) {
            event.preventDefault();
            const next = (index + step + entries.length) % entries.length;
            setChosen(next);
            document.getElementById(`found-${next}`)?.scrollIntoView({ block: 'nearest' });
        } else if (event.key === 'Enter' && entry !== undefined) {
            event.preventDefault();
            open(entry, event.ctrlKey || event.metaKey);
        } else if (event.key === 'c' && event.ctrlKey && entry !== undefined && hasNoSelection(event.currentTarget)) {
            event.preventDefault();
            void attempt(() => copy(entry.name), `Copied ${entry.name}.`);
        }
    };
    return (
        <Dialog title="Search" onClose={onClose} wide hasNoDraft>
            <div class="finder">
                <input
                    class="input"
                    type="text"
                    role="combobox"
                    aria-label="Search services, instances, nodes, keys, values, sessions and pages"
                    aria-expanded="true"
                    aria-controls="found"
                    aria-activedescendant={entries.length > 0 ? `found-${index}` : undefined}
                    placeholder="Words from a name, address, key or value"
                    data-focus
                    spellcheck={false}
                    autocomplete="off"
                    value={text}
                    onInput={(event) => {
                        setText(event.currentTarget.value);
                        setChosen(0);
                    }}
                    onKeyDown={handleKey}
                />
                <div id="found" class="finder-list" role="listbox" aria-label="Search results">
                    {entries.map((entry, position) => (
                        // biome-ignore lint/a11y/useKeyWithClickEvents: the input above handles the keyboard
                        <div
                            key={entry.id}
                            id={`found-${position}`}
                            role="option"
                            aria-selected={position === index}
                            onClick={(event) => open(entry, event.ctrlKey || event.metaKey)}
                        >
                            <Icon name={entry.icon} size={16} />
                            <span class="finder-name text cut">{entry.name}</span>
                            <span class="finder-detail text cut soft">{entry.detail}</span>
                            <span class="soft">{entry.kind}</span>
                        </div>
                    ))}
                </div>
                <div class="finder-foot soft row" role="status">
                    {error}
                    {entries.length === 0 && !isSearching && !error && `No results.${hint}`}
                    {isSearching ? 'Searching…' : null}
                    <span class="push">
                        <kbd>Enter</kbd> to open, <kbd>Ctrl</kbd> <kbd>Enter</kbd> for a new tab, <kbd>Ctrl</kbd>{' '}
                        <kbd>C</kbd> to copy the name
                    </span>
                </div>
            </div>
        </Dialog>
    );
}

function hasNoSelection(field: HTMLInputElement): boolean {
    return field.selectionStart === field.selectionEnd;
}
