import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { hexLines } from '../../text/hex';
import { useNarrow } from '../useNarrow';
import './Hex.css';

/** The line height and total height in pixels. Must match the style sheet. */
const LINE = 20;
const HEIGHT = 480;

/** A hex view of binary data. Renders only the visible lines. */
export function Hex({ bytes }: { bytes: Uint8Array }): JSX.Element {
    const width = useNarrow() ? 8 : 16;
    const [first, setFirst] = useState(0);
    const count = Math.ceil(bytes.length / width);
    return (
        <section
            class="hex"
            aria-label="Hex view"
            // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be reachable by keyboard
            tabIndex={0}
            onScroll={(event) => setFirst(Math.floor(event.currentTarget.scrollTop / LINE))}
        >
            <div style={{ height: `${count * LINE}px` }}>
                <pre style={{ transform: `translateY(${first * LINE}px)` }}>
                    {hexLines(bytes, width, first, first + HEIGHT / LINE + 1)}
                </pre>
            </div>
        </section>
    );
}
