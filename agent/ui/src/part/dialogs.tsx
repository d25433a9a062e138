import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useHoldsDraft } from '../api/drafts';
import { Icon } from './Icon';
import './dialogs.css';

interface DialogProps {
    readonly title: string;
    readonly onClose: () => void;
    readonly children: ComponentChildren;
    readonly wide?: boolean;
    /** Whether the dialog has nothing that must outlive a change of the token. */
    readonly hasNoDraft?: boolean;
}

/** The field to focus initially. If there is none, the browser chooses. */
const FIELD = 'textarea, input:not([type="radio"], [type="checkbox"], [hidden])';

/**
 * A modal dialog that initially focuses its `data-focus` element. Escape or an outside click closes it and restores the
 * focus.
 */
export function Dialog({ title, onClose, children, wide = false, hasNoDraft = false }: DialogProps): JSX.Element {
    const element = useRef<HTMLDialogElement>(null);
    useHoldsDraft(!hasNoDraft);
    // A plain effect would run after the next paint, and keys typed until then would go to the page behind.
    useLayoutEffect(() => {
        const dialog = element.current;
        const before = document.activeElement;
        dialog?.showModal();
        const first = dialog?.querySelector<HTMLElement>('[data-focus]') ?? dialog?.querySelector<HTMLElement>(FIELD);
        first?.focus();
        return () => {
            dialog?.close();
            (before as HTMLElement | null)?.focus?.();
        };
    }, []);
    return (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the browser closes it on Escape
        <dialog
            ref={element}
            class={wide ? 'dialog wide' : 'dialog'}
            aria-label={title}
            onCancel={(event) => {
                event.preventDefault();
                onClose();
            }}
            onClickCapture={(event) => {
                // The second click of a double click was aimed at the button that opened this dialog or step.
                const target = event.target as Element;
                if (event.detail > 1 && (target === element.current || target.closest('header, .dialog-foot'))) {
                    event.preventDefault();
                    event.stopImmediatePropagation();
                }
            }}
            onClick={(event) => event.target === element.current && onClose()}
        >
            <div class="dialog-body">
                <header class="row">
                    <h2 class="text">{title}</h2>
                    <button type="button" class="button bare push" aria-label="Close" onClick={onClose}>
                        <Icon name="close" />
                    </button>
                </header>
                {children}
            </div>
        </dialog>
    );
}

export interface Confirmation {
    readonly title: string;
    /** Describes the consequences, with names and counts. */
    readonly text: ComponentChildren;
    /** The label of the confirm button, such as "Delete 12 keys". */
    readonly action: string;
    readonly danger?: boolean;
}

interface PendingConfirmation extends Confirmation {
    readonly respond: (isConfirmed: boolean) => void;
}

let show: ((pending: PendingConfirmation | undefined) => void) | undefined;

/** Prompts for confirmation before an irreversible action. */
export function confirm(confirmation: Confirmation): Promise<boolean> {
    return new Promise((resolve) => {
        show?.({
            ...confirmation,
            respond: (isConfirmed) => {
                show?.(undefined);
                resolve(isConfirmed);
            },
        });
    });
}

/** Hosts confirmation dialogs. Render it once. */
export function Confirmations(): JSX.Element | null {
    const [pending, setPending] = useState<PendingConfirmation | undefined>(undefined);
    useLayoutEffect(() => {
        show = setPending;
        return () => {
            show = undefined;
        };
    }, []);
    if (pending === undefined) {
        return null;
    }
    return (
        <Dialog title={pending.title} onClose={() => pending.respond(false)} hasNoDraft>
            <div class="text">{pending.text}</div>
            <footer class="row dialog-foot">
                <button type="button" class="button" onClick={() => pending.respond(false)}>
                    Cancel
                </button>
                <button
                    type="button"
                    class={pending.danger ? 'button main danger' : 'button main'}
                    onClick={() => pending.respond(true)}
                >
                    {pending.action}
                </button>
            </footer>
        </Dialog>
    );
}
