import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The root of the checkout. Other paths in this file are relative to it. */
const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const PAGES = join(ROOT, 'tools/site/target/pages');

/** The path below which the site is published. */
export const BASE = process.env.PRAETOR_SITE_BASE ?? '/';

const LINK = /(?:\]\(|^ *\[[^\]]+\]: +)([\w./-]+)/gm;
const IMAGE = /\.(png|jpg|gif|svg)$/;
const LANGUAGES = new Set(['hcl', 'java', 'json', 'sh', 'xml', 'yaml', 'yml']);

/** The site opens with the guide, so the project's README gives up its place. */
const GUIDE = 'docs/README.md';
const MOVED = new Map([
    [GUIDE, 'index.md'],
    ['README.md', 'overview.md'],
]);

export function read(path: string): string {
    return readFileSync(join(ROOT, path), 'utf8');
}

/** Returns the page that shows a file or directory of the repository. */
export function pageOf(path: string): string {
    const moved = MOVED.get(path);
    if (moved !== undefined) {
        return moved;
    }
    if (isDirectory(path)) {
        return join(path, 'index.md');
    }
    if (basename(path) === 'README.md') {
        return join(dirname(path), 'index.md');
    }
    return path.endsWith('.md') || IMAGE.test(path) ? path : `${path}.md`;
}

/**
 * Copies the README, the manual and all that they link to into one directory, and returns it. A linked source file or
 * directory becomes a page too, so the site does not depend on where the repository is hosted.
 */
export function collectPages(): string {
    rmSync(PAGES, { recursive: true, force: true });
    cpSync(join(ROOT, 'agent/ui/src/style/icon.svg'), join(PAGES, 'public/icon.svg'));
    const manual = readdirSync(join(ROOT, 'docs'), { recursive: true }).map((file) => `docs/${file}`);
    const paths = new Set(['README.md', 'examples/README.md', ...manual.filter((file) => file.endsWith('.md'))]);
    // The loop also visits the paths that it adds.
    for (const path of paths) {
        const page = pageOf(path);
        mkdirSync(join(PAGES, dirname(page)), { recursive: true });
        if (IMAGE.test(path)) {
            cpSync(join(ROOT, path), join(PAGES, page));
        } else if (path.endsWith('.md') || isDirectory(path)) {
            const source = isDirectory(path) ? directoryPage(path) : read(path);
            // Links are relative to the page, and the guide's is outside docs/.
            const text = path === GUIDE ? source.replace(/\]\((?=[\w./-]+[#)])/g, '](docs/') : source;
            writeFileSync(join(PAGES, page), text);
            for (const [, link = ''] of text.matchAll(LINK)) {
                const target = join(dirname(page), link);
                if (!target.startsWith('..') && !link.startsWith('/') && existsSync(join(ROOT, target))) {
                    paths.add(target);
                }
            }
        } else {
            writeFileSync(join(PAGES, page), sourcePage(path));
        }
    }
    return PAGES;
}

function isDirectory(path: string): boolean {
    return statSync(join(ROOT, path), { throwIfNoEntry: false })?.isDirectory() ?? false;
}

function directoryPage(path: string): string {
    const names = readdirSync(join(ROOT, path)).filter((name) => !/^(\.|target$|node_modules$)/.test(name));
    return names.includes('README.md')
        ? read(join(path, 'README.md'))
        : [`# \`${path}\`\n`, ...names.map((name) => `- [\`${name}\`](${name})`)].join('\n');
}

function sourcePage(path: string): string {
    const extension = extname(path).slice(1);
    const fence = '~'.repeat(20);
    const code = `${fence}${LANGUAGES.has(extension) ? extension : 'text'}\n${read(path)}\n${fence}`;
    return `---\nsearch: false\naside: false\nnext: false\n---\n# ${basename(path)}\n\n\`${path}\`\n\n${code}\n`;
}
