import type { JSX } from 'preact';
import { visibleParts } from '../text/visible';
import './Visible.css';

interface VisibleProps {
    readonly text: string;
    /** Search text to highlight, ignoring case. */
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

function mark(text: string, marked: string): JSX.Element | string {
    const place = marked === '' ? -1 : text.toLowerCase().indexOf(marked.toLowerCase());
    if (place < 0) {
        return text;
    }
    const end = place + marked.length;
    return (
        <>
            {text.slice(0, place)}
            <mark>{text.slice(place, end)}</mark>
            {text.slice(end)}
        </>
    );
}
