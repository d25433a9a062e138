import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { Copy } from '../../part/Copy';
import { CodeView } from '../../part/code/CodeView';
import { Hex } from '../../part/code/Hex';
import { MAX_HIGHLIGHTED } from '../../part/code/painter';
import { Reveal } from '../../part/Reveal';
import { findJsonError, formatJson } from '../../text/json';
import { hasSecretName, MASK, maskSecrets } from '../../text/secrets';
import { FormatChoice } from './FormatChoice';
import { useFormat } from './useFormat';
import './Value.css';

interface ValueProps {
    /** The full key name, which may indicate the format. */
    readonly name: string;
    readonly bytes: Uint8Array;
    /** Undefined for binary data. */
    readonly text: string | undefined;
}

/** A read-only value, shown as highlighted text or as hex. */
export function Value({ name, bytes, text }: ValueProps): JSX.Element {
    if (bytes.length === 0) {
        return <p class="value-empty soft">The value is empty.</p>;
    }
    if (text === undefined) {
        return <Binary name={name} bytes={bytes} />;
    }
    return <Text name={name} stored={text} />;
}

function Binary({ name, bytes }: { name: string; bytes: Uint8Array }): JSX.Element {
    const [isRevealed, setRevealed] = useState(false);
    const isSecret = hasSecretName(name);
    return (
        <>
            {isSecret && (
                <div class="value-bar row">
                    <Reveal what="value" isRevealed={isRevealed} onChange={setRevealed} />
                </div>
            )}
            {isSecret && !isRevealed ? <p class="value-empty">{MASK}</p> : <Hex bytes={bytes} />}
        </>
    );
}

function Text({ name, stored }: { name: string; stored: string }): JSX.Element {
    const [format, choose] = useFormat(name, stored);
    const masked = useMemo(() => maskSecrets(name, stored), [name, stored]);
    const [isRevealed, setRevealed] = useState(false);
    const text = isRevealed ? stored : (masked ?? stored);
    const [isAsStored, setAsStored] = useState(false);
    // Applications often store JSON on a single line.
    const formatted = useMemo(
        () =>
            format === 'json' && text.length > 60 && !text.trimEnd().includes('\n') && !findJsonError(text)
                ? formatJson(text)
                : undefined,
        [format, text],
    );
    const isFormatted = formatted !== undefined && !isAsStored;
    return (
        <>
            <div class="value-bar row">
                <FormatChoice format={format} onChoose={choose} />
                {formatted !== undefined && (
                    <label class="row">
                        <input
                            type="checkbox"
                            checked={!isAsStored}
                            onChange={(event) => setAsStored(!event.currentTarget.checked)}
                        />
                        Formatted
                    </label>
                )}
                {text.length > MAX_HIGHLIGHTED && (
                    <span class="soft">Large value: highlighting and line numbers are off.</span>
                )}
                {text.includes('\r\n') && <span class="soft">Windows line endings</span>}
                <div class="row push">
                    {masked && <Reveal what="value" isRevealed={isRevealed} onChange={setRevealed} />}
                    <Copy text={stored} what="value" />
                </div>
            </div>
            <CodeView text={isFormatted ? formatted : text} format={format} />
        </>
    );
}
