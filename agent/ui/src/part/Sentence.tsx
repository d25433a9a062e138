import type { JSX } from 'preact';
import { Copy } from './Copy';
import './Sentence.css';

/** A sentence from the servers. Text in backquotes is shown as a command with a copy button. */
export function Sentence({ text }: { text: string }): JSX.Element {
    return (
        <span class="sentence text">
            {text.split('`').map((part, index) =>
                index % 2 === 0 ? (
                    part
                ) : (
                    <span key={index}>
                        <code>{part}</code>
                        <Copy text={part} what="command" />
                    </span>
                ),
            )}
        </span>
    );
}
