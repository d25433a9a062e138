import type { JSX } from 'preact';
import { Icon } from './Icon';
import { attempt } from './notices';

/** A copy-to-clipboard button. Browsers may block the Clipboard API without HTTPS, so it has a fallback. */
export function Copy({ text, what }: { text: string; what: string }): JSX.Element {
    return (
        <button
            type="button"
            class="button bare no-print"
            title={`Copy ${what}`}
            aria-label={`Copy ${what}`}
            onClick={() => attempt(() => copy(text), `Copied ${what}.`)}
        >
            <Icon name="copy" size={15} />
        </button>
    );
}

export async function copy(text: string): Promise<void> {
    if (navigator.clipboard) {
        await navigator.clipboard.writeText(text);
        return;
    }
    const area = document.createElement('textarea');
    area.value = text;
    // An open dialog makes everything outside it inert.
    (document.querySelector('dialog[open]') ?? document.body).append(area);
    area.select();
    const isCopied = document.execCommand('copy');
    area.remove();
    if (!isCopied) {
        throw new Error('The browser blocked access to the clipboard.');
    }
}
