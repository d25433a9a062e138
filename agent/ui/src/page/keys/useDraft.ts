import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import type { KeyPair } from '../../api/records';
import { notify } from '../../part/notices';
import { fromBase64, toBase64 } from '../../text/bytes';
import { type Content, contentOf, editedBytes } from '../../text/content';

export interface Edits {
    /** The base value, or the content that replaced it entirely. */
    readonly content: Content;
    /** The edited text. Undefined for binary data. */
    readonly text: string | undefined;
    readonly flags: string;
}

interface State extends Edits {
    /** The version that the draft is based on. Undefined for a new key. */
    readonly base: KeyPair | undefined;
    /** The value of the base version. */
    readonly before: Content;
}

type Version = Pick<KeyPair, 'Value' | 'Flags'>;

export interface Draft extends State {
    readonly isChanged: boolean;
    /** The version that someone else has written since the draft began. */
    readonly theirs: KeyPair | undefined;
    readonly setText: (text: string) => void;
    readonly setFlags: (flags: string) => void;
    /** Replaces the whole value, for example with an uploaded file. */
    readonly setContent: (content: Content) => void;
    /** Discards the edits and starts from the given version. */
    readonly resetTo: (pair: KeyPair) => void;
    /** Continues from another version with the given edits. */
    readonly rebaseOn: (pair: KeyPair, edits: Edits) => void;
    /** Returns the value to write, in base64, and remembers it so that the write is not taken for someone else's. */
    readonly send: () => string;
    /** Continues from a version if it is the one that was sent. */
    readonly adopt: (pair: KeyPair) => void;
    /** The value as it would be saved. */
    readonly bytes: () => Uint8Array<ArrayBuffer>;
}

function begin(base: KeyPair | undefined): State {
    const content = contentOf(fromBase64(base?.Value ?? ''));
    return { base, before: content, content, text: content.text, flags: String(base?.Flags ?? 0) };
}

function rebase(pair: KeyPair, { content, text, flags }: Edits): State {
    const next = begin(pair);
    const isStored = toBase64(editedBytes(content, text)) === (pair.Value ?? '');
    return isStored ? { ...next, flags } : { ...next, content, text, flags };
}

function hasSameValue(a: Version, b: Version): boolean {
    return (a.Value ?? '') === (b.Value ?? '') && String(a.Flags) === String(b.Flags);
}

/** Tracks edits to a value alongside the version that is currently stored. */
export function useDraft(stored: KeyPair | undefined): Draft {
    const [state, setState] = useState(() => begin(stored));
    const { base, before, content, text, flags } = state;
    const isChanged = content !== before || text !== before.text || flags !== String(base?.Flags ?? 0);
    const hasNewVersion = stored !== undefined && base !== undefined && stored.ModifyIndex > base.ModifyIndex;

    const sent = useRef<Version>(undefined);
    const isOwn = hasNewVersion && sent.current !== undefined && hasSameValue(stored, sent.current);
    const adopt = useCallback((pair: KeyPair) => {
        if (sent.current && hasSameValue(pair, sent.current)) {
            setState((old) => (pair.ModifyIndex > (old.base?.ModifyIndex ?? 0) ? rebase(pair, old) : old));
        }
    }, []);

    useEffect(() => {
        if (!hasNewVersion) {
            return;
        }
        if (isOwn) {
            adopt(stored);
            return;
        }
        sent.current = undefined;
        if (hasSameValue(stored, base)) {
            // Only the lock has changed.
            setState((old) => ({ ...old, base: stored }));
        } else if (!isChanged) {
            setState(begin(stored));
            notify('This key was changed by someone else. The editor now shows the new value.');
        }
    }, [stored, base, hasNewVersion, isOwn, isChanged, adopt]);

    const change = useCallback((part: Partial<State>) => setState((old) => ({ ...old, ...part })), []);
    return {
        ...state,
        isChanged,
        theirs: hasNewVersion && isChanged && !isOwn ? stored : undefined,
        setText: useCallback((next) => change({ text: next }), [change]),
        setFlags: useCallback((next) => change({ flags: next }), [change]),
        setContent: useCallback((next) => change({ content: next, text: next.text }), [change]),
        resetTo: useCallback((pair) => setState(begin(pair)), []),
        rebaseOn: useCallback((pair, edits) => setState(rebase(pair, edits)), []),
        send: () => {
            const value = toBase64(editedBytes(content, text));
            sent.current = { Value: value, Flags: flags };
            return value;
        },
        adopt,
        bytes: () => editedBytes(content, text),
    };
}
