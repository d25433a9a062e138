import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { checkLinks } from './links';
import { renderLikeGitHub } from './markdown';
import { sidebar } from './navigation';
import { BASE, collectPages } from './pages';
import { search } from './search';

export default defineConfig({
    title: 'Praetor',
    description: 'Service discovery, configuration and a service mesh. A drop-in replacement for Consul.',
    base: BASE,
    head: [['link', { rel: 'icon', href: `${BASE}icon.svg` }]],
    srcDir: collectPages(),
    outDir: 'target/site',
    cacheDir: 'target/cache',
    // Otherwise, every page embeds a copy of the navigation as JSON.
    metaChunk: true,
    // The built-in check skips anchors and the navigation.
    ignoreDeadLinks: true,
    buildEnd: ({ outDir }) => checkLinks(outDir, BASE),
    markdown: { html: false, attrs: { disable: true }, anchor: { slugify: slug }, config: renderLikeGitHub },
    themeConfig: {
        logo: '/icon.svg',
        nav: [
            { text: 'Guide', link: '/' },
            { text: 'More topics', link: '/docs/topics' },
            { text: 'Reference', link: '/docs/topics#reference' },
            { text: 'Changelog', link: '/CHANGELOG' },
        ],
        sidebar: sidebar(),
        outline: [2, 3],
        search: { provider: 'local', options: search },
    },
    // The search index is large, and loads only when a search starts.
    vite: { build: { chunkSizeWarningLimit: 4096 } },
});
