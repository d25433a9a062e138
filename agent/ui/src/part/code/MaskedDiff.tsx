import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { fromBase64, sizeText, textOf } from '../../text/bytes';
import { guessFormat } from '../../text/guessFormat';
import type { Format } from '../../text/languages';
import { maskSecrets } from '../../text/secrets';
import { Reveal } from '../Reveal';
import { DiffView } from './DiffView';

/** The two sides of a diff. */
export type Sides = readonly [before: string, after: string];

interface MaskedDiffProps {
    readonly texts: Sides;
    /** The texts with their secrets masked. */
    readonly masked: Sides;
    readonly format: Format;
    readonly names: Sides;
}

/** A diff whose secrets are masked until revealed. Renders nothing if the texts are equal. */
export function MaskedDiff({ texts, masked, format, names }: MaskedDiffProps): JSX.Element | null {
    const [isRevealed, setRevealed] = useState(false);
    if (texts[0] === texts[1]) {
        return null;
    }
    const [before, after] = isRevealed ? texts : masked;
    return (
        <>
            {(masked[0] !== texts[0] || masked[1] !== texts[1]) && (
                <p class="row diff-note">
                    <span class="soft">
                        {masked[0] === masked[1] ? 'Only secret values differ.' : 'Masked values may also differ.'}
                    </span>
                    <Reveal what="secrets" isRevealed={isRevealed} onChange={setRevealed} />
                </p>
            )}
            {before !== after && <DiffView before={before} after={after} format={format} names={names} />}
        </>
    );
}

/** A diff between two base64-encoded values of a key. */
export function ValueDiff({ name, values, names }: { name: string; values: Sides; names: Sides }): JSX.Element | null {
    const [old, next] = values;
    return useMemo(() => {
        const bytes = [fromBase64(old), fromBase64(next)] as const;
        const [before, after] = bytes.map(textOf);
        if (before === undefined || after === undefined) {
            return old === next ? null : (
                <p class="diff-note">
                    Binary value: {sizeText(bytes[0].length)} → {sizeText(bytes[1].length)}
                </p>
            );
        }
        const masked = [maskSecrets(name, before) ?? before, maskSecrets(name, after) ?? after] as const;
        return (
            <MaskedDiff
                texts={[before, after]}
                masked={masked}
                format={guessFormat(name, before || after)}
                names={names}
            />
        );
    }, [name, old, next, names]);
}
