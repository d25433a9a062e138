/** Conversions for key values, which are bytes. Pure. */

export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
    const binary = atob(text);
    const bytes = new Uint8Array(binary.length);
    for (let index = 0; index < binary.length; index++) {
        bytes[index] = binary.charCodeAt(index);
    }
    return bytes;
}

/** Function calls have a limit on the number of arguments. */
const CHUNK = 0x8000;

export function toBase64(bytes: Uint8Array): string {
    let binary = '';
    for (let start = 0; start < bytes.length; start += CHUNK) {
        binary += String.fromCharCode(...bytes.subarray(start, start + CHUNK));
    }
    return btoa(binary);
}

/**
 * The control characters allowed in text: tab, line feed, form feed, carriage return and escape (for terminal colors).
 */
const USUAL = new Set([9, 10, 12, 13, 27]);

function isUnusual(byte: number): boolean {
    return (byte < 32 && !USUAL.has(byte)) || byte === 127;
}

/** Decodes UTF-8, keeping any byte order mark. Returns undefined for binary data. */
export function textOf(bytes: Uint8Array): string | undefined {
    if (bytes.some(isUnusual)) {
        return undefined;
    }
    try {
        return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    } catch {
        return undefined;
    }
}

export function bytesOf(text: string): Uint8Array<ArrayBuffer> {
    return new TextEncoder().encode(text);
}

/** Formats a size, such as `1 byte`, `740 bytes` or `12.4 KiB`. */
export function sizeText(bytes: number): string {
    if (bytes < 1024) {
        return bytes === 1 ? '1 byte' : `${bytes} bytes`;
    }
    const isSmall = bytes < 1024 * 1024;
    const size = bytes / (isSmall ? 1024 : 1024 * 1024);
    // Round down, so that a size below a limit never appears to reach it.
    return `${Math.floor(size * 10) / 10} ${isSmall ? 'KiB' : 'MiB'}`;
}
