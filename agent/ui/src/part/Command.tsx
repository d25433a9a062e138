import type { JSX } from 'preact';
import { Copy } from './Copy';
import './Command.css';

/** A shell command with a copy button. */
export function Command({ text }: { text: string }): JSX.Element {
    return (
        <p class="command">
            <code class="text">
                {text.split(/( +)/).map((part, index) => (index % 2 === 0 ? <span key={index}>{part}</span> : part))}
            </code>
            <Copy text={text} what="command" />
        </p>
    );
}
