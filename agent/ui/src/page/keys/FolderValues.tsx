import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { ApiError } from '../../api/client';
import { readKeys } from '../../api/keys';
import { pause } from '../../api/poll';
import type { KeyPair } from '../../api/records';
import { CodeView } from '../../part/code/CodeView';
import { Loading, Problem } from '../../part/Problem';
import { Reveal } from '../../part/Reveal';
import { Visible } from '../../part/Visible';
import { valuePath } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { fromBase64, sizeText, textOf } from '../../text/bytes';
import { guessFormat } from '../../text/guessFormat';
import { maskSecrets } from '../../text/secrets';
import './FolderValues.css';

interface FolderValuesProps {
    readonly folder: string;
    /** The folder's contents. A new array whenever anything in the folder changes. */
    readonly keys: readonly string[];
}

/** The number of values loaded per batch. */
const BATCH_SIZE = 40;
const RETRY_MS = 3_000;
/** The maximum number of lines and characters in a preview. */
const LINES = 12;
const CHARACTERS = 600;

/** Previews the values of all keys directly in a folder. */
export function FolderValues({ folder, keys }: FolderValuesProps): JSX.Element {
    const datacenter = useDatacenter();
    const [most, setMost] = useState(BATCH_SIZE);
    const [pairs, setPairs] = useState<ReadonlyMap<string, KeyPair> | undefined>(undefined);
    const [error, setError] = useState<ApiError | undefined>(undefined);
    useEffect(() => {
        const end = new AbortController();
        const wanted = keysIn(keys, folder).slice(0, most);
        const load = async () => {
            while (!end.signal.aborted) {
                try {
                    setPairs(await readKeys(wanted, datacenter, { signal: end.signal }));
                    return setError(undefined);
                } catch (cause) {
                    end.signal.aborted || setError(cause as ApiError);
                    await pause(RETRY_MS, end.signal);
                }
            }
        };
        void load();
        return () => end.abort();
    }, [keys, folder, most, datacenter]);
    const all = keysIn(keys, folder);
    const shown = all.slice(0, most);
    return (
        <section class="values" aria-label="Values of all keys in this folder">
            {error && <Problem error={error} />}
            {pairs === undefined && !error && <Loading />}
            {all.length === 0 && keys.length > 0 && <p class="soft">Only subfolders are listed.</p>}
            {shown.map((key) => {
                const pair = pairs?.get(key);
                return pair && <Preview key={key} folder={folder} pair={pair} />;
            })}
            {all.length > most && (
                <button type="button" class="button no-print" onClick={() => setMost(most + BATCH_SIZE)}>
                    Show {Math.min(BATCH_SIZE, all.length - most)} more of {all.length.toLocaleString('en')} values
                </button>
            )}
        </section>
    );
}

function keysIn(keys: readonly string[], folder: string): readonly string[] {
    return keys.filter((key) => !key.endsWith('/') || key === folder);
}

function Preview({ folder, pair }: { folder: string; pair: KeyPair }): JSX.Element {
    const bytes = fromBase64(pair.Value ?? '');
    const stored = textOf(bytes);
    const masked = useMemo(() => stored && maskSecrets(pair.Key, stored), [pair.Key, stored]);
    const [isRevealed, setRevealed] = useState(false);
    const text = isRevealed ? stored : (masked ?? stored);
    const start = text?.slice(0, CHARACTERS).split('\n').slice(0, LINES).join('\n');
    const name = pair.Key.slice(folder.length);
    return (
        <article class="card">
            <header class="row">
                <Link to={valuePath(pair.Key)}>{name === '' ? pair.Key : <Visible text={name} />}</Link>
                {pair.Session && <span class="tag">locked</span>}
                {masked && <Reveal what={name} isRevealed={isRevealed} onChange={setRevealed} />}
                <span class="soft push">{sizeText(bytes.length)}</span>
            </header>
            {text === undefined && <p class="soft">Binary data</p>}
            {start && <CodeView text={start} format={guessFormat(pair.Key, start)} />}
            {text !== undefined && start !== undefined && start.length < text.trimEnd().length && (
                <Link to={valuePath(pair.Key)} class="values-rest">
                    Show full value
                </Link>
            )}
        </article>
    );
}
