/** Moves the editor's caret to a 1-based line and column. */
export function goTo(line: number, column: number): void {
    const area = document.querySelector<HTMLTextAreaElement>('.code-editor textarea');
    if (area === null) {
        return;
    }
    let start = 0;
    for (let each = 1; each < line; each++) {
        start = area.value.indexOf('\n', start) + 1;
    }
    const place = start + column - 1;
    area.focus({ preventScroll: true });
    area.setSelectionRange(place, place);
    area.parentElement?.querySelector('.code-lines')?.children[line - 1]?.scrollIntoView({ block: 'center' });
}
