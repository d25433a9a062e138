/** Formats a hex dump with offsets, byte values and characters. Pure. */

/** Returns lines `start` to `end` (exclusive), with `width` bytes per line. */
export function hexLines(bytes: Uint8Array, width: number, start: number, end: number): string {
    const lines: string[] = [];
    const last = Math.min(end, Math.ceil(bytes.length / width));
    for (let line = start; line < last; line++) {
        const part = [...bytes.subarray(line * width, (line + 1) * width)];
        const numbers = part.map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
        const letters = part.map((byte) => (byte > 31 && byte < 127 ? String.fromCharCode(byte) : '·')).join('');
        lines.push(`${(line * width).toString(16).padStart(6, '0')}  ${numbers.padEnd(3 * width - 1)}  ${letters}`);
    }
    return lines.join('\n');
}
