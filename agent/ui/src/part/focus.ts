/** Moves the keyboard focus to the object that the user opened, so that its actions are the next Tab stops. */

const main = () => document.getElementById('main');

/** Focuses the page's `data-subject` element, or else the page. A field that took the focus from `before` keeps it. */
export function focusPage(before: Element | null): void {
    if (document.activeElement === before || document.activeElement === document.body) {
        (main()?.querySelector<HTMLElement>('[data-subject]') ?? main())?.focus({ preventScroll: true });
    }
}

/** A ref for a `data-subject` element, which may load after its page. It never takes the focus from a control. */
export function focusOnceLoaded(element: HTMLElement | null): void {
    if (element !== null) {
        focusPage(main());
    }
}
