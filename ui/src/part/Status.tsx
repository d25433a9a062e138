import type { JSX } from 'preact';
import type { Health } from '../api/records';
import './Status.css';

const WORDS: Record<Health, string> = {
    passing: 'Passing',
    warning: 'Warning',
    critical: 'Critical',
    maintenance: 'Maintenance',
};

/** Each status has its own shape, so users do not need to distinguish colors. */
const FORMS: Record<Health, JSX.Element> = {
    passing: <path d="M8 1.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM5 8.2l2.2 2.2L11 6.2" />,
    warning: <path d="M8 1.8 15 14H1zM8 6.5v3.5M8 12h.01" />,
    critical: <path d="M5 1.5h6L14.5 5v6L11 14.5H5L1.5 11V5zM5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4" />,
    maintenance: <path d="M8 1.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM6.2 5.5v5M9.8 5.5v5" />,
};

/** A health icon and its label. With `bare`, the label is visually hidden. */
export function Status({ health, bare = false }: { health: Health; bare?: boolean }): JSX.Element {
    return (
        <span class={`status ${health}`} title={bare ? WORDS[health] : undefined}>
            <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
                {FORMS[health]}
            </svg>
            <span class={bare ? 'visually-hidden' : undefined}>{WORDS[health]}</span>
        </span>
    );
}
