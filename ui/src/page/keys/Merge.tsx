import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { KeyPair } from '../../api/records';
import { Dialog } from '../../part/dialogs';
import { fromBase64, sizeText } from '../../text/bytes';
import { contentOf } from '../../text/content';
import { compareVersions, mergedText, type Part } from '../../text/merge';
import { MergeParts } from './MergeParts';
import type { Draft } from './useDraft';

interface MergeProps {
    readonly draft: Draft;
    readonly theirs: KeyPair;
    /** Saves the draft, which now holds the merged text. */
    readonly onSave: () => void;
    readonly onClose: () => void;
}

/** Resolves an edit conflict. The user takes one version or picks a side for each change. */
export function Merge({ draft, theirs, onSave, onClose }: MergeProps): JSX.Element {
    const { before, text: mine, resetTo, rebaseOn } = draft;
    const their = useMemo(() => contentOf(fromBase64(theirs.Value ?? '')), [theirs]);
    const parts = useMemo(
        () =>
            before.text !== undefined && their.text !== undefined && mine !== undefined
                ? compareVersions(before.text.split('\n'), their.text.split('\n'), mine.split('\n'))
                : undefined,
        [before, their, mine],
    );
    const [choices, setChoices] = useState<ReadonlyMap<number, boolean>>(new Map());
    const takesTheirs = (part: Part, index: number) => choices.get(index) ?? part.by === 'theirs';
    const conflicts = parts?.filter(({ by }) => by === 'both').length ?? 0;

    const close = (work: () => void) => () => {
        work();
        onClose();
    };
    return (
        <Dialog title="Edit conflict" onClose={onClose} wide>
            {parts && (
                <p>
                    {conflicts > 0
                        ? `The versions conflict in ${conflicts} ${conflicts === 1 ? 'place' : 'places'}. Choose which side to keep.`
                        : 'The changes do not overlap and can be merged.'}{' '}
                    Nothing has been saved yet.
                </p>
            )}
            {parts === undefined ? (
                <p>
                    Their version is {sizeText(their.original.length)} and yours is {sizeText(draft.bytes().length)}.
                </p>
            ) : (
                <MergeParts
                    parts={parts}
                    takesTheirs={takesTheirs}
                    onChoose={(index, isTheirs) => setChoices(new Map(choices).set(index, isTheirs))}
                />
            )}
            <footer class="row dialog-foot">
                <button type="button" class="button" onClick={close(() => resetTo(theirs))}>
                    Use theirs
                </button>
                <button type="button" class="button" onClick={close(() => rebaseOn(theirs, mine))}>
                    Keep mine
                </button>
                {parts && (
                    <button
                        type="button"
                        class={conflicts > 0 ? 'button main' : 'button'}
                        data-focus={conflicts > 0 || undefined}
                        onClick={close(() => rebaseOn(theirs, mergedText(parts, takesTheirs)))}
                    >
                        Merge and edit
                    </button>
                )}
                {parts && conflicts === 0 && (
                    <button
                        type="button"
                        class="button main"
                        data-focus
                        onClick={() => {
                            rebaseOn(theirs, mergedText(parts, takesTheirs));
                            onSave();
                        }}
                    >
                        Merge and save
                    </button>
                )}
            </footer>
        </Dialog>
    );
}
