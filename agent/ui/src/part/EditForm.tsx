import type { ComponentChildren, JSX } from 'preact';
import { UnknownOutcome } from '../api/client';
import { useHoldsDraft } from '../api/drafts';
import { toWrite, toWriteAny } from '../session/permissions';
import { useDenial } from '../session/usePermission';
import { Action } from './Action';
import { confirm } from './dialogs';
import { FormError } from './FormError';
import { Missing } from './Missing';
import { notify } from './notices';
import { useSubmit } from './useSubmit';
import { useUnsaved } from './useUnsaved';
import './EditForm.css';

interface EditFormProps {
    /** The kind of object, such as "token". */
    readonly what: string;
    readonly isChanged: boolean;
    readonly isOutdated?: boolean;
    readonly onSave: () => Promise<unknown>;
    /** Discards the edits. Omit it for a new object. */
    readonly onDiscard?: () => void;
    /** Whether saving creates the object. */
    readonly isNew?: boolean;
    /** The ACL resource that needs write permission. The default is `acl`. */
    readonly resource?: string;
    /** The name within the resource. */
    readonly segment?: string;
    /** Whether the user enters `segment` in this form, which must therefore stay editable. */
    readonly isSegmentEntered?: boolean;
    readonly children: ComponentChildren;
}

/** A form for a stored object. Without write permission, it is read-only and shows the missing rule. */
export function EditForm(props: EditFormProps): JSX.Element {
    const { what, isChanged, isOutdated = false, onSave, onDiscard, isNew = false, children } = props;
    const { resource = 'acl', segment = '', isSegmentEntered = false } = props;
    const needs = isSegmentEntered && segment === '' ? toWriteAny(resource) : toWrite(resource, segment);
    const mayWrite = useDenial(needs) === undefined || isSegmentEntered;
    const { run, error, isBusy, forget } = useSubmit();
    useUnsaved(isChanged && !isBusy);
    useHoldsDraft(isBusy);
    // After a lost response, the page's query shows whether the save was applied.
    const isUnknown = error instanceof UnknownOutcome;
    const news = isUnknown
        ? `This ${what} has changed, probably by your last save.`
        : `Someone else changed this ${what} while you were editing.`;
    const save = async () => {
        const isConfirmed =
            !isOutdated ||
            (await confirm({
                title: 'Overwrite the other changes?',
                text: `${news} Saving will overwrite those changes.`,
                action: 'Overwrite',
                danger: true,
            }));
        if (isConfirmed && (await run(onSave))) {
            notify(isNew ? 'Created.' : 'Saved.');
        }
    };
    const discard = () => {
        forget();
        onDiscard?.();
    };
    return (
        <form
            class="card edit-form stack"
            onSubmit={(event) => {
                event.preventDefault();
                void save();
            }}
        >
            <fieldset class="stack" disabled={!mayWrite}>
                {children}
            </fieldset>
            {!mayWrite && <Missing resource={resource} segment={segment} access="write" what={`edit this ${what}`} />}
            {(isChanged || !isUnknown) && <FormError error={error} />}
            {isOutdated && (
                <p class="edit-form-news" role="status">
                    {news}
                </p>
            )}
            <footer class="row no-print">
                <Action needs={needs} type="submit" class="button main" disabled={!isChanged || isBusy}>
                    {isNew ? `Create ${what}` : 'Save'}
                </Action>
                {isChanged && onDiscard && (
                    <button type="button" class="button" onClick={discard}>
                        {isOutdated ? 'Discard and reload' : 'Discard'}
                    </button>
                )}
            </footer>
        </form>
    );
}
