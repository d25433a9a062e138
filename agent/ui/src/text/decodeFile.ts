/**
 * Decodes a text file: UTF-8, or UTF-16 with a byte order mark, which Windows shells write. Throws an error with the
 * position of the first invalid byte. Pure.
 */
export function decodeFile(bytes: Uint8Array): string {
    const mark = ((bytes[0] ?? 0) << 8) | (bytes[1] ?? 0);
    const encoding = mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : 'utf-8';
    const decode = (length: number, stream: boolean) => {
        try {
            return new TextDecoder(encoding, { fatal: true }).decode(bytes.subarray(0, length), { stream });
        } catch {
            return undefined;
        }
    };
    const text = decode(bytes.length, false);
    if (text !== undefined) {
        return text;
    }
    // Find the longest prefix that is valid so far. It may end inside the invalid character.
    let valid = 0;
    for (let step = 2 ** 30; step >= 1; step /= 2) {
        valid += valid + step <= bytes.length && decode(valid + step, true) !== undefined ? step : 0;
    }
    while (decode(valid, false) === undefined) {
        valid -= 1;
    }
    const lines = (decode(valid, false) ?? '').split('\n');
    const problem = encoding === 'utf-8' ? notUtf8(bytes.subarray(valid, valid + 1)) : 'invalid UTF-16';
    throw new Error(
        `Line ${lines.length}, column ${[...(lines.at(-1) ?? '')].length + 1}: ${problem}. Save the file as UTF-8.`,
    );
}

function notUtf8(byte: Uint8Array): string {
    const character = new TextDecoder('windows-1252').decode(byte);
    const hint = /\p{Cc}/u.test(character) ? '' : ` (in Windows-1252 it is ${character})`;
    return `the byte 0x${byte[0]?.toString(16)} is not UTF-8${hint}`;
}
