import type { KeyPair } from '../api/records';
import { folderAround } from '../route/address';
import { fromBase64, toBase64 } from './bytes';
import { decodeFile } from './decodeFile';
import { findJsonError } from './json';
import type { DesiredKey } from './keyTransactions';

/**
 * Reads and writes the file format of `kv export` and `kv import` (docs/internals/consul/cli.md). This parser and the CLI's are
 * both tested against `keyFile.cases.txt`. Pure.
 */

export function exportFileOf(pairs: readonly KeyPair[]): string {
    const entries = pairs.map(({ Key, Flags, Value }) => ({ key: Key, flags: String(Flags), value: Value ?? '' }));
    // Flags are numbers in the file, but can have more digits than a JavaScript number holds.
    return `${JSON.stringify(entries, null, '\t').replace(/^(\t\t"flags": )"(\d+)"/gm, '$1$2')}\n`;
}

function entriesOf(bytes: Uint8Array): readonly DesiredKey[] {
    const entries = parse(decodeFile(bytes)) ?? [];
    if (!Array.isArray(entries)) {
        throw new Error('Expected a JSON array of keys, as written by `kv export`.');
    }
    return entries.map(parseEntry);
}

/** Returns the deepest folder that contains all keys of an export file. */
export const exportedFolderOf = (bytes: Uint8Array) => folderAround(entriesOf(bytes).map(({ key }) => key));

/**
 * Parses an export file, or throws an error that describes the problem.
 *
 * @param prefix the folder to add to each key
 * @param replaced the folder to remove from each key first
 */
export function parseExportFile(bytes: Uint8Array, prefix = '', replaced = ''): readonly DesiredKey[] {
    const folder = replaced.replace(/[^/]$/, '$&/');
    const desiredKeys = new Map<string, DesiredKey>();
    entriesOf(bytes).forEach((entry, index) => {
        const value = canonicalBase64(entry);
        if (!entry.key.startsWith(folder)) {
            throw new Error(`The key ${JSON.stringify(entry.key)} is not under ${JSON.stringify(folder)}.`);
        }
        const isFolderItself = folder !== '' && entry.key === folder;
        if (isFolderItself && prefix === '' && value === '') {
            // The root needs no key of its own.
            return;
        }
        const key = joinPath(prefix, isFolderItself && prefix !== '' ? '/' : entry.key.slice(folder.length));
        if (key === '') {
            throw new Error(`Entry ${index + 1} has no key.`);
        }
        if (key.startsWith('/')) {
            throw new Error(`The key ${JSON.stringify(key)} must not begin with a slash.`);
        }
        // The last duplicate wins, as it would if the entries were written in order.
        desiredKeys.set(key, { key, flags: entry.flags, value });
    });
    return [...desiredKeys.values()];
}

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Parses JSON without rounding its numbers. Every string and property name gets the prefix `s`, and every number becomes
 * a string with the prefix `n`.
 */
function parse(text: string): unknown {
    const error = findJsonError(text);
    if (error !== undefined) {
        throw new Error(`Invalid JSON at line ${error.line}, column ${error.column}: ${error.text}`);
    }
    return JSON.parse(
        text.replace(STRING_OR_NUMBER, (token) => (token[0] === '"' ? `"s${token.slice(1)}` : `"n${token}"`)),
    );
}

function parseEntry(entry: unknown, index: number): DesiredKey {
    if (typeof entry !== 'object' || entry === null || Array.isArray(entry)) {
        throw new Error(`Entry ${index + 1} must be an object, not ${describe(entry)}.`);
    }
    const result = { key: '', flags: '0', value: '' };
    for (const [tagged, content] of Object.entries(entry)) {
        const name = tagged.slice(1).toLowerCase();
        if (content === null || (name !== 'key' && name !== 'flags' && name !== 'value')) {
            continue;
        }
        const text = typeof content === 'string' ? content : '';
        const isValid = name === 'flags' ? /^n\d+$/.test(text) && BigInt(text.slice(1)) < 2n ** 64n : text[0] === 's';
        if (!isValid) {
            const where = result.key === '' ? `entry ${index + 1}` : JSON.stringify(result.key);
            throw new Error(`The ${name} of ${where} must be ${EXPECTED[name]}, not ${describe(content)}.`);
        }
        result[name] = text.slice(1).replace(/\p{Cs}/gu, '\ufffd');
    }
    return result;
}

const EXPECTED = { key: 'a string', flags: 'an unsigned 64-bit integer', value: 'a base64 string' };

function describe(content: unknown): string {
    if (typeof content === 'string') {
        return content[0] === 's' ? 'a string' : content.slice(1, 40);
    }
    if (typeof content === 'object' && content !== null) {
        return Array.isArray(content) ? 'an array' : 'an object';
    }
    return String(content);
}

/** Re-encodes a value as servers return it, so that values compare equal. */
function canonicalBase64({ key, value }: DesiredKey): string {
    try {
        // atob also accepts missing padding and spaces, so it would decode plain text such as "on" or "hello world".
        if (value.replace(/[\r\n]/g, '').length % 4 !== 0 || /[ \t\f]/.test(value)) {
            throw new SyntaxError();
        }
        return toBase64(fromBase64(value));
    } catch {
        throw new Error(`The value of ${JSON.stringify(key)} is not valid base64.`);
    }
}

/** Joins the prefix and key and resolves empty and dot segments, keeping a trailing slash. */
function joinPath(prefix: string, key: string): string {
    const joined = prefix === '' ? key : `${prefix}/${key}`;
    if (joined === '') {
        return '';
    }
    const root = joined.startsWith('/') ? '/' : '';
    const parts: string[] = [];
    for (const part of joined.split('/')) {
        if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') {
            parts.pop();
        } else if (part !== '' && part !== '.' && !(part === '..' && root)) {
            parts.push(part);
        }
    }
    const path = root + parts.join('/') || '.';
    return key.endsWith('/') && !path.endsWith('/') ? `${path}/` : path;
}
