/** Quotes any string as a single word of a POSIX shell. Pure. */
export function shellWord(text: string): string {
    return /^[\w./:@%+=,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** The command that switches maintenance mode for the local node, or with an ID, for one of its instances. Pure. */
export function maintenanceCommand(
    program: 'praetor' | 'consul',
    id: string | undefined,
    enable: boolean,
    reason: string,
): string {
    return [
        `${program} maint`,
        enable ? '-enable' : '-disable',
        id !== undefined && `-service=${shellWord(id)}`,
        enable && reason !== '' && `-reason=${shellWord(reason)}`,
    ]
        .filter(Boolean)
        .join(' ');
}
