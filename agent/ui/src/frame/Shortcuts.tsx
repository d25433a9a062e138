import type { JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { Dialog } from '../part/dialogs';
import { useNavigate } from '../route/router';
import { areShortcutsOn } from '../session/shortcuts';
import { openFinder } from './Finder';
import './Shortcuts.css';
import { SECTIONS } from './sections';

/** The time allowed between G and the following letter, in milliseconds. */
const PAIR = 1_200;

const KEYS: readonly (readonly [string, string])[] = [
    ['/ or Ctrl K', 'Search'],
    ['↑ ↓ or K J', 'Move through a list'],
    ['Enter', 'Open the selected row'],
    ...SECTIONS.map(({ key, name }) => [`G ${key.toUpperCase()}`, `Go to ${name}`] as const),
    ['Esc', 'Close the dialog or menu'],
    ['?', 'Show keyboard shortcuts'],
];

function isTyping(target: EventTarget | null): boolean {
    return (
        target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))
    );
}

/** Handles the global keyboard shortcuts and shows their help dialog. */
export function Shortcuts(): JSX.Element | null {
    const [isOpen, setOpen] = useState(false);
    const go = useNavigate();
    useLayoutEffect(() => {
        let pressedG = Number.NEGATIVE_INFINITY;
        const press = (event: KeyboardEvent) => {
            const isCommand = event.ctrlKey || event.metaKey;
            if (isCommand && event.key.toLowerCase() === 'k') {
                event.preventDefault();
                openFinder();
                return;
            }
            if (
                !areShortcutsOn() ||
                isCommand ||
                event.altKey ||
                isTyping(event.target) ||
                document.querySelector('dialog[open]')
            ) {
                return;
            }
            const section = SECTIONS.find(({ key }) => key === event.key);
            if (section && event.timeStamp - pressedG < PAIR) {
                event.preventDefault();
                event.stopPropagation();
                go(section.path);
            } else if (event.key === '/') {
                event.preventDefault();
                openFinder();
            } else if (event.key === '?') {
                setOpen(true);
            }
            pressedG = event.key === 'g' ? event.timeStamp : Number.NEGATIVE_INFINITY;
        };
        // Use the capture phase, because lists handle K themselves.
        window.addEventListener('keydown', press, true);
        return () => window.removeEventListener('keydown', press, true);
    }, [go]);
    if (!isOpen) {
        return null;
    }
    return (
        <Dialog title="Keyboard shortcuts" onClose={() => setOpen(false)} hasNoDraft>
            <ShortcutList />
        </Dialog>
    );
}

export function ShortcutList(): JSX.Element {
    return (
        <dl class="shortcuts">
            {KEYS.map(([keys, effect]) => (
                <div key={keys}>
                    <dt>{keys.split(' ').map((key) => (key === 'or' ? ' or ' : <kbd key={key}>{key}</kbd>))}</dt>
                    <dd>{effect}</dd>
                </div>
            ))}
        </dl>
    );
}
