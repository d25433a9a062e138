import type { JSX } from 'preact';

interface RevealProps {
    /** The name of the masked value. */
    readonly what: string;
    readonly isRevealed: boolean;
    readonly onChange: (isRevealed: boolean) => void;
}

/** The button that shows or hides a masked secret. */
export function Reveal({ what, isRevealed, onChange }: RevealProps): JSX.Element {
    const action = isRevealed ? 'Hide' : 'Reveal';
    return (
        <button
            type="button"
            class="button small no-print"
            aria-label={`${action} ${what}`}
            onClick={() => onChange(!isRevealed)}
        >
            {action}
        </button>
    );
}
