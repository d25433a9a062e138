import type { JSX } from 'preact';
import type { Health } from '../api/records';
import './Status.css';

/** The health of a check, the state of a whole service, or the lack of information. */
export type State = Health | 'down' | 'degraded' | 'unknown';

const WORDS: Record<State, string> = {
    down: 'Down',
    degraded: 'Degraded',
    unknown: 'Unknown',
    passing: 'Passing',
    warning: 'Warning',
    critical: 'Critical',
    maintenance: 'Maintenance',
    'other-role': 'Other role',
};

/** Each status has its own shape, so users do not need to distinguish colors. */
const FORMS: Record<State, JSX.Element> = {
    down: <path d="M5 1.5h6L14.5 5v6L11 14.5H5L1.5 11V5zM8 4.8v6.2M5.3 8.5 8 11.2l2.7-2.7" />,
    degraded: <path d="M8 1.2 14.8 8 8 14.8 1.2 8zM5.5 8h5" />,
    unknown: (
        <path d="M8 1.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM6.2 6.3a1.8 1.8 0 1 1 2.6 1.6c-.5.3-.8.6-.8 1.1M8 11.4h.01" />
    ),
    passing: <path d="M8 1.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM5 8.2l2.2 2.2L11 6.2" />,
    warning: <path d="M8 1.8 15 14H1zM8 6.5v3.5M8 12h.01" />,
    critical: <path d="M5 1.5h6L14.5 5v6L11 14.5H5L1.5 11V5zM5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4" />,
    maintenance: <path d="M8 1.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM6.2 5.5v5M9.8 5.5v5" />,
    'other-role': <path d="M2.5 5.5h11L11 3M13.5 10.5h-11L5 13" />,
};

interface StatusProps {
    readonly health: State;
    readonly bare?: boolean;
    /** Replaces the state's usual name. */
    readonly label?: string;
}

/** A health icon and its label. With `bare`, the label is visually hidden. */
export function Status({ health, bare = false, label = WORDS[health] }: StatusProps): JSX.Element {
    return (
        <span class={`status ${health}${bare ? ' bare' : ''}`} title={bare ? label : undefined}>
            <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
                {FORMS[health]}
            </svg>
            <span class={bare ? 'visually-hidden' : undefined}>{label}</span>
        </span>
    );
}
