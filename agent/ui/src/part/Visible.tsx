import type { ComponentChildren, JSX } from 'preact';
import { visibleParts } from '../text/visible';
import './Visible.css';

interface VisibleProps {
    readonly text: string;
    /** Search words to highlight, ignoring case. */
    readonly marked?: string;
    /** Set for multiline text, as opposed to a name. */
    readonly hasLines?: boolean;
}

/** Shows a user-supplied name with invisible characters marked, so that different names look different. */
export function Visible({ text, marked = '', hasLines = false }: VisibleProps): JSX.Element {
    return (
        <span class="text">
            {visibleParts(text, hasLines).map((part, index) =>
                part.code === undefined ? (
                    mark(part.text, marked)
                ) : (
                    <span key={index} class="visible-sign" title={part.code}>
                        {part.text}
                    </span>
                ),
            )}
        </span>
    );
}

function mark(text: string, marked: string): ComponentChildren {
    const words = marked.match(/[^\s"]+/g);
    if (words === null) {
        return text;
    }
    const pattern = new RegExp(`(${words.map((word) => word.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|')})`, 'i');
    return text.split(pattern).map((part, index) => (index % 2 === 0 ? part : <mark key={index}>{part}</mark>));
}
