import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ORIGIN = 'http://site.invalid';

/** Throws if a link in the built site leads to a missing page or anchor. */
export function checkLinks(directory: string, base: string): void {
    const targets = new Set<string>();
    const links = new Map<string, string>();
    for (const file of readdirSync(directory, { recursive: true, encoding: 'utf8' })) {
        targets.add(base + file);
        // The 404 page is rendered in the browser.
        if (!file.endsWith('.html') || file === '404.html') {
            continue;
        }
        const html = readFileSync(join(directory, file), 'utf8');
        for (const [, id] of html.matchAll(/<\w[^<>]* id="([^"]*)"/g)) {
            targets.add(`${base}${file}#${id}`);
        }
        for (const [, href = ''] of html.matchAll(/<a\b[^<>]* href="([^"]*)"/g)) {
            const { origin, pathname, hash } = new URL(href, ORIGIN + base + file);
            if (origin === ORIGIN) {
                links.set(decodeURI(pathname.replace(/\/$/, '/index.html') + hash), file);
            }
        }
    }
    const dead = [...links].filter(([link]) => !targets.has(link)).map(([link, file]) => `${file}: ${link}`);
    if (dead.length > 0) {
        throw new Error(`Dead links:\n${dead.join('\n')}`);
    }
}
