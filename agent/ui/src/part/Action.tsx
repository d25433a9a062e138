import type { ComponentChildren, JSX } from 'preact';
import { useId, useRef } from 'preact/hooks';
import { Link } from '../route/router';
import type { Needs } from '../session/permissions';
import { useDenial } from '../session/usePermission';
import './Action.css';

interface ActionProps {
    readonly needs: Needs;
    /** Makes the action a link to a path relative to the current datacenter. */
    readonly to?: string;
    /** If this returns a promise, further clicks are ignored until it settles. */
    readonly onClick?: () => unknown;
    readonly type?: 'button' | 'submit';
    readonly class?: string;
    readonly title?: string;
    /** Disables it for a reason other than permissions. */
    readonly disabled?: boolean;
    readonly children: ComponentChildren;
}

/** A button or link that changes something. It is disabled, with the reason, if the token may not do that. */
export function Action(props: ActionProps): JSX.Element {
    const { needs, to, onClick, type = 'button', class: classes = 'button', title, disabled = false, children } = props;
    const denial = useDenial(needs);
    if (denial === undefined && to !== undefined) {
        return (
            <Link to={to} class={classes}>
                {children}
            </Link>
        );
    }
    return (
        <ActionButton denial={denial} type={type} classes={classes} title={title} disabled={disabled} onClick={onClick}>
            {children}
        </ActionButton>
    );
}

interface ActionButtonProps {
    readonly denial: string | undefined;
    readonly type: 'button' | 'submit';
    readonly classes: string;
    readonly title: string | undefined;
    readonly disabled: boolean;
    readonly onClick: (() => unknown) | undefined;
    readonly children: ComponentChildren;
}

/** The distance between a tooltip and its button or the window's edge, in pixels. */
const GAP = 6;

/**
 * A denied button has `aria-disabled` instead of `disabled`, so that the keyboard can still reach it and its reason. The
 * reason is a popover, which no list cell can clip.
 */
function ActionButton({ denial, type, classes, title, disabled, onClick, children }: ActionButtonProps): JSX.Element {
    const id = useId();
    const tooltip = useRef<HTMLSpanElement>(null);
    const hide = () => tooltip.current?.togglePopover(false);
    const show = ({ currentTarget }: { currentTarget: HTMLElement }) => {
        const tip = tooltip.current;
        if (tip) {
            tip.togglePopover(true);
            const { top, bottom, right } = currentTarget.getBoundingClientRect();
            const fitsBelow = bottom + GAP + tip.offsetHeight < window.innerHeight;
            tip.style.top = `${fitsBelow ? bottom + GAP : top - GAP - tip.offsetHeight}px`;
            tip.style.left = `${Math.max(GAP, right - tip.offsetWidth)}px`;
            for (const name of ['scroll', 'pointerdown']) {
                window.addEventListener(name, hide, { once: true, capture: true });
            }
        }
    };
    const isRunning = useRef(false);
    const click = async (event: MouseEvent) => {
        // The action may be over before the second click of a double click.
        if (isRunning.current || event.detail > 1) {
            event.preventDefault();
            return;
        }
        isRunning.current = true;
        try {
            await onClick?.();
        } finally {
            isRunning.current = false;
        }
    };
    if (denial === undefined) {
        return (
            <button type={type} class={classes} title={title} disabled={disabled} onClick={click}>
                {children}
            </button>
        );
    }
    return (
        <>
            <button
                type={type}
                class={classes}
                aria-disabled="true"
                aria-describedby={id}
                onClick={(event) => {
                    // This also stops Enter in a field from submitting the form.
                    event.preventDefault();
                    show(event);
                }}
                onFocus={show}
                onPointerEnter={show}
                onBlur={hide}
                // A finger leaves as soon as it has tapped.
                onPointerLeave={(event) => event.pointerType === 'mouse' && hide()}
                onKeyDown={(event) => event.key === 'Escape' && hide()}
            >
                {children}
            </button>
            <span ref={tooltip} id={id} popover="manual" role="tooltip" class="action-reason">
                {denial}
            </span>
        </>
    );
}
