import type { KeyPair } from '../api/records';
import { bytesOf, fromBase64, toBase64 } from './bytes';
import { findJsonError } from './json';
import type { DesiredKey } from './keyTransactions';

/** Reads and writes the file format of `kv export` and `kv import` (docs/reference/cli.md). Pure. */

export function exportFileOf(pairs: readonly KeyPair[]): string {
    const entries = pairs.map(({ Key, Flags, Value }) => ({ key: Key, flags: String(Flags), value: Value ?? '' }));
    // Flags are numbers in the file, but can have more digits than a JavaScript number holds.
    return `${JSON.stringify(entries, null, '\t').replace(/^(\t\t"flags": )"(\d+)"/gm, '$1$2')}\n`;
}

/** Parses an export file, or throws an error that describes the problem. Accepts UTF-16, which Windows shells write. */
export function parseExportFile(bytes: Uint8Array): readonly DesiredKey[] {
    const entries: unknown = parse(decode(bytes));
    if (!Array.isArray(entries)) {
        throw new Error('Expected a JSON array of keys, as written by `kv export`.');
    }
    const desiredKeys = new Map<string, DesiredKey>();
    entries.forEach((entry: unknown, index) => {
        const desired = parseEntry(entry, index + 1);
        // The last duplicate wins, as it would if the entries were written in order.
        desiredKeys.set(desired.key, desired);
    });
    return [...desiredKeys.values()];
}

function decode(bytes: Uint8Array): string {
    const isLittle = bytes[0] === 0xff && bytes[1] === 0xfe;
    if (isLittle || (bytes[0] === 0xfe && bytes[1] === 0xff)) {
        return new TextDecoder(isLittle ? 'utf-16le' : 'utf-16be').decode(bytes);
    }
    const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
    const again = bytesOf(text);
    const offset = bytes.findIndex((byte, index) => byte !== again[index]);
    if (offset >= 0) {
        const lines = new TextDecoder().decode(bytes.subarray(0, offset)).split('\n');
        const byte = bytes.subarray(offset, offset + 1);
        throw new Error(
            `Line ${lines.length}, column ${(lines.at(-1) ?? '').length + 1}: the byte 0x${byte[0]?.toString(16)} is not UTF-8 ` +
                `(in Windows-1252 it is ${new TextDecoder('windows-1252').decode(byte)}). Save the file as UTF-8.`,
        );
    }
    return text.replace(/^\ufeff/, '');
}

function parse(text: string): unknown {
    const error = findJsonError(text);
    if (error !== undefined) {
        throw new Error(`Invalid JSON at line ${error.line}, column ${error.column}: ${error.text}`);
    }
    return JSON.parse(text.replace(/("flags":\s*)(\d{16,})/gi, '$1"$2"'));
}

function parseEntry(entry: unknown, place: number): DesiredKey {
    if (typeof entry !== 'object' || entry === null) {
        throw new Error(`Entry ${place} is not an object.`);
    }
    const fields = new Map(Object.entries(entry).map(([name, value]) => [name.toLowerCase(), value as unknown]));
    const key = fields.get('key');
    const flags = fields.get('flags') ?? 0;
    const value = fields.get('value') ?? '';
    if (typeof key !== 'string' || key === '') {
        throw new Error(`Entry ${place} has no key.`);
    }
    if (!/^\d{1,20}$/.test(String(flags)) || BigInt(String(flags)) >= 2n ** 64n) {
        throw new Error(`The flags of ${JSON.stringify(key)} must be an unsigned 64-bit integer.`);
    }
    if (typeof value !== 'string') {
        throw new Error(
            `The value of ${JSON.stringify(key)} must be a base64 string, not ${JSON.stringify(value).slice(0, 40)}.`,
        );
    }
    try {
        // atob also accepts missing padding and spaces, so it would decode plain text such as "on" or "hello world".
        if (value.replace(/[\r\n]/g, '').length % 4 !== 0 || /[ \t\f]/.test(value)) {
            throw new SyntaxError();
        }
        // Re-encode to the canonical base64 that servers return, so that values compare equal.
        return { key, flags: String(flags), value: toBase64(fromBase64(value)) };
    } catch {
        throw new Error(`The value of ${JSON.stringify(key)} is not valid base64.`);
    }
}
