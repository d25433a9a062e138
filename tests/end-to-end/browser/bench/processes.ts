import { readdirSync, readFileSync } from 'node:fs';

/** Kernel clock ticks per second. */
const TICKS = 100;

interface Process {
    readonly parent: number;
    readonly ticks: number;
}

function processes(): ReadonlyMap<number, Process> {
    const found = new Map<number, Process>();
    for (const name of readdirSync('/proc').filter((each) => /^\d+$/.test(each))) {
        try {
            const text = readFileSync(`/proc/${name}/stat`, 'utf8');
            // The command name is in parentheses and may contain spaces.
            const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
            found.set(Number(name), { parent: Number(fields[1]), ticks: Number(fields[11]) + Number(fields[12]) });
        } catch {
            // The process has already exited.
        }
    }
    return found;
}

/** The CPU time used by a process and its descendants, in seconds. */
export function cpuTime(root: number): number {
    const all = processes();
    const isBelow = (id: number): boolean => id === root || (all.has(id) && isBelow(all.get(id)?.parent ?? 0));
    const ticks = [...all].filter(([id]) => isBelow(id)).map(([, process]) => process.ticks);
    return ticks.reduce((sum, each) => sum + each, 0) / TICKS;
}
