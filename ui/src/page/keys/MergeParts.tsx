import type { JSX } from 'preact';
import { useId } from 'preact/hooks';
import type { Part } from '../../text/merge';
import './MergeParts.css';

interface MergePartsProps {
    readonly parts: readonly Part[];
    readonly takesTheirs: (part: Part, index: number) => boolean;
    readonly onChoose: (index: number, isTheirs: boolean) => void;
}

/** The number of context lines around a change. */
const CONTEXT_LINES = 2;

/** Shows two versions part by part, with a choice of side wherever they differ. */
export function MergeParts({ parts, takesTheirs, onChoose }: MergePartsProps): JSX.Element {
    const id = useId();
    return (
        <div class="merge card">
            <div class="merge-pair merge-head">
                <span>Theirs</span>
                <span>Yours</span>
            </div>
            {parts.map((part, index) => {
                if (part.by === 'nobody') {
                    return (
                        <Equal
                            key={index}
                            lines={part.mine}
                            isFirst={index === 0}
                            isLast={index === parts.length - 1}
                        />
                    );
                }
                const isTheirs = takesTheirs(part, index);
                const side = (lines: readonly string[], chosen: boolean, name: string) => (
                    <label class={chosen ? 'chosen' : undefined}>
                        <input
                            type="radio"
                            name={`${id}-${index}`}
                            aria-label={`${name}, change ${index + 1}`}
                            checked={chosen}
                            onChange={() => onChoose(index, name === 'Theirs')}
                        />
                        <pre>{lines.length === 0 ? <i>no lines</i> : lines.join('\n')}</pre>
                    </label>
                );
                return (
                    <div key={index} class={part.by === 'both' ? 'merge-pair merge-both' : 'merge-pair'}>
                        {side(part.theirs, isTheirs, 'Theirs')}
                        {side(part.mine, !isTheirs, 'Yours')}
                    </div>
                );
            })}
        </div>
    );
}

function Equal({
    lines,
    isFirst,
    isLast,
}: {
    lines: readonly string[];
    isFirst: boolean;
    isLast: boolean;
}): JSX.Element {
    const start = isFirst ? 0 : CONTEXT_LINES;
    const end = isLast ? 0 : CONTEXT_LINES;
    const hidden = lines.length - start - end;
    if (hidden < 2) {
        return <pre>{lines.join('\n')}</pre>;
    }
    return (
        <>
            {start > 0 && <pre>{lines.slice(0, start).join('\n')}</pre>}
            <p class="soft">{hidden.toLocaleString('en')} unchanged lines</p>
            {end > 0 && <pre>{lines.slice(-end).join('\n')}</pre>}
        </>
    );
}
