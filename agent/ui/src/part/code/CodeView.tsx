import type { JSX } from 'preact';
import type { Format } from '../../text/languages';
import './code.css';
import { MAX_HIGHLIGHTED } from './painter';
import { useLines } from './useLines';

/** Read-only text with syntax highlighting and line numbers. Very long text is shown plain. */
export function CodeView({ text, format }: { text: string; format: Format }): JSX.Element {
    const isLong = text.length > MAX_HIGHLIGHTED;
    // A trailing newline ends the last line; it does not start another.
    const { lines, numbers } = useLines(isLong ? '' : text.replace(/\n$/, ''), format);
    return (
        <div class={isLong ? 'code code-long' : 'code'}>
            <div ref={numbers} class="code-numbers" aria-hidden="true" />
            <pre ref={lines} class="code-lines" />
            {isLong && <pre class="code-whole">{text}</pre>}
        </div>
    );
}
